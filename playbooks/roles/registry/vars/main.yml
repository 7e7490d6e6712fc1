# Outside the cluster's directories, which a teardown deletes. The scripts in files/ hard-code these paths too.
registry_dir: /etc/kplay-registry
registry_state: /var/lib/kplay-registry
registry_unpacked: /opt/kplay-registry
# The registry processes do not authenticate, so only root and HAProxy can reach their sockets.
registry_sockets: "{{ registry_state }}/sockets"
registry_status: http://127.0.0.1:{{ registry_status_port }}

registry_hosts: "{{ groups['registries'] | default([]) }}"
registry_addresses: "{{ dict(registry_hosts | zip(registry_address_text.split())) }}"
registry_address_text: >-
  {% for host in registry_hosts %}{{ hostvars[host].node_address | default(hostvars[host].ansible_host | default(host)) }} {% endfor %}
registry_pattern: "{{ kube_pattern if kube_pattern in ['docker', 'systemd-docker'] else 'systemd' }}"
# Docker does not retry a container whose volume is missing at its start. A systemd unit does.
registry_server_pattern: "{{ 'systemd-docker' if registry_pattern == 'docker' and registry_volume else registry_pattern }}"
registry_own_images: "{{ [registry_image, registry_redis_image, loadbalancer_haproxy_image, loadbalancer_keepalived_image] | select | list }}"
# The registry of the user's own images. With kube_defaults 2 there may be none.
registry_of_cluster: "{{ registry | default('') }}"

registry_store: "{{ registry_volume or (registry_s3.endpoint | default('')).rstrip('/') ~ '/' ~ registry_s3.bucket | default('') }}"
# Distinguishes the mounted volume from its empty mount point.
registry_volume_mark: "{{ registry_volume }}/.kplay-registry"
registry_redis_password: "{{ ('registry redis:' ~ platform_secret) | hash('sha256') }}"
# Each mirrored registry's prefix in image names, which cannot contain a colon.
registry_prefixes: "{{ dict(registry_mirrors | zip(registry_mirrors | map('replace', ':', '-'))) }}"
registry_mirror_components: "{{ registry_prefixes.values() | map('regex_replace', '^(.+)$', 'mirror-\\1-registry') | list }}"
registry_ca_file: /etc/docker/certs.d/{{ registry_endpoint }}/kplay-registry.crt
# Registry 3 exports traces by default.
registry_env: { OTEL_TRACES_EXPORTER: none }
registry_is_in_cluster: "{{ group_names | intersect(['etcds', 'masters', 'nodes']) | length > 0 }}"
registry_owns_docker: "{{ kube_pattern != 'adopted' or not registry_is_in_cluster }}"
registry_source: "{{ registry_bundle }}"
registry_locked: "{{ registry_needed | select('in', kube_needed_images) | list if kube_upstream and kube_has_runtime else [] }}"

# The output lines of inspect.sh: for this host, and for all inspected hosts.
registry_facts: "{{ registry_probe.stdout_lines }}"
registry_facts_all: >-
  {{ ansible_play_hosts | map('extract', hostvars, ['registry_probe', 'stdout_lines']) | flatten + registry_facts_others }}
registry_facts_others: "{{ registry_probe_others.results | map(attribute='stdout_lines', default=[]) | flatten }}"
registry_existing_stores: "{{ registry_facts_all | select('match', 'store ') | map('regex_replace', '^store ', '') | unique | list }}"
registry_store_hosts: >-
  {{ ansible_play_hosts | map('extract', hostvars) | selectattr('registry_probe.stdout', 'search', '(?m)^store ')
  | map(attribute='inventory_hostname') | list }}

# Inputs of images-in-use.yml.
registry_on_hosts: "{{ ansible_play_hosts | map('extract', hostvars, ['registry_host_uses', 'stdout_lines']) | flatten }}"
registry_has_cluster: "{{ 'has a cluster' in registry_on_hosts }}"
registry_workloads:
  - v1/Pod
  - v1/ReplicationController
  - apps/v1/Deployment
  - apps/v1/StatefulSet
  - apps/v1/DaemonSet
  - batch/v1/Job
  - batch/v1/CronJob
registry_revisions: [apps/v1/ReplicaSet, apps/v1/ControllerRevision]

# Shell snippets for gc.yml. A garbage collector keeps running if the run that started it is interrupted.
registry_gc_holds_lock: grep -qxF {{ registry_gc_lock | quote }} {{ registry_dir }}/refused
registry_await_collector: >-
  while running=$(docker ps --quiet --filter 'name=^collector-registry$') || exit; [ -n "$running" ]; do sleep 1; done

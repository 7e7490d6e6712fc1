# Runs on all registry hosts at once, so nothing here may restart a registry that is serving.
- name: Inspect the registry
  import_tasks: inspect.yml

- name: Check that the host can run the registry
  assert:
    that: registry_host_problems == []
    fail_msg: "{{ registry_host_problems | join('. ') }}. The registry was not changed"
    quiet: true
  vars:
    registry_host_problems: >-
      {{ {
      'memory_mb': registry_facts[0].split()[1],
      'redis_mb': registry_redis_mb,
      'mirrors': registry_mirrors | length,
      'lacks_docker': 'lacks docker' in registry_facts and not registry_owns_docker,
      'lacks_volume': 'lacks its volume' in registry_facts,
      'volume_marker': registry_volume_mark,
      'are_pushes_blocked': 'closed' in registry_facts_all,
      'store': registry_store,
      'existing_stores': registry_existing_stores,
      'is_move_confirmed': registry_moved | default(false) | bool,
      'has_limit': ansible_limit is defined,
      } | kplay.cluster.registry_host_problems }}

- name: Prepare the shared registry volume
  include_tasks: volume.yml
  when: registry_volume != ''

# site.yaml installs containerd on cluster hosts, under its guards.
- name: Install the container runtime on the registry host
  include_role:
    name: runtime
    tasks_from: "{{ 'main' if kube_upstream and not registry_is_in_cluster else 'docker' }}"
  when: registry_owns_docker

- name: Check the credentials for the S3 bucket
  include_tasks: bucket.yml
  vars:
    registry_bucket_action: try
  when: registry_volume == ''

- name: Create the registry's directories
  file:
    path: "{{ item }}"
    state: directory
    mode: '0700'
  loop: ["{{ registry_dir }}", "{{ registry_state }}", "{{ registry_sockets }}"]

- name: Set up the registry's certificates
  import_tasks: certificates.yml

- name: Trust the other registry hosts, to pull the registry's own images
  include_tasks: trust.yml
  when: registry_of_cluster == registry_endpoint

- name: Fetch the registry's own images
  include_tasks: fetch-images.yml
  vars:
    registry_needed: "{{ registry_own_images }}"

- name: Record whether this registry is serving
  set_fact:
    registry_is_serving: "{{ ['works kplay-registry', 'works haproxy-registry'] is subset(registry_facts) }}"
    registry_shares_address: "{{ 'has-vip' in registry_facts and registry_facts_all.count('has-vip') > 1 }}"

- name: Start the registry if it is not serving
  include_tasks: instance.yml
  when: not registry_is_serving

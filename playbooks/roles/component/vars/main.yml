# The command that shows the log of the first unhealthy component.
component_log_command: >-
  {%- if component_unhealthy[0] in kube_units -%} journalctl -u {{ component_unhealthy[0] }}
  {%- elif kube_pattern == 'docker' -%} docker logs {{ component_unhealthy[0] }}
  {%- elif kube_runs_pods -%} tail /var/log/pods/kube-system_{{ component_unhealthy[0] }}-*/*/*.log
  {%- else -%} journalctl -u {{ component_unhealthy[0] }}
  {%- endif -%}

# component_command with kube_flags applied.
component_base_command: "{{ component_original_container[component_argv_field] if component_pattern == 'adopted' else component_command }}"
component_argv: "{{ component_base_command | kplay.cluster.with_flags(kube_flags[component_name] | default({})) }}"

# The `systemd` mode: the image's files on the host.
component_root: "{{ component_unpacked ~ '/' ~ component_image | basename if component_image else '' }}"
# Images that the lock file pins reach a host through containerd, in every deployment mode (role artifacts).
component_is_locked: "{{ kube_upstream and component_image != '' and (component_image in kube_needed_images or not runtime_has_docker) }}"

# The `systemd` and `systemd-docker` modes, which differ only in component_service.
component_config_hash: "{{ (component_service ~ component_config) | hash('sha1') }}"

# The `static-pods` mode.
component_spec: "{{ lookup('template', 'pod.j2') }}"
component_uid: "{{ (component_spec ~ component_config) | hash('md5') }}"
component_container_dir: /var/lib/kubelet/pods/{{ component_uid }}/containers/{{ component_name }}
component_manifest:
  apiVersion: v1
  kind: Pod
  metadata:
    name: "{{ component_name }}"
    namespace: kube-system
    uid: "{{ component_uid }}"
    labels: { component: "{{ component_name }}" }
  spec: "{{ component_spec | from_yaml }}"

# The `self-hosted` mode: a DaemonSet has the same label as the nodes that run it.
component_label: kplay.dev/{{ component_name }}
# The host that API requests are delegated to. A control plane node sends its own, so that it needs only its own permit.
component_api_host: "{{ inventory_hostname if inventory_hostname in groups['masters'] else cluster_master }}"
component_is_up_to_date: >-
  {{ not component_force_restart and component_pods_before.resources | selectattr('spec.containers.0.image', 'eq', component_image)
  | rejectattr('metadata.deletionTimestamp', 'defined') | map(attribute='metadata.labels') | map('dict2items') | flatten
  | selectattr('key', 'eq', 'kplay.dev/config') | selectattr('value', 'eq', component_uid) | list | length > 0 }}
component_checkpoint_file: "{{ kube_dir }}/{{ component_name }}.checkpoint.yaml"
component_checkpoint: { content: "{{ component_manifest | to_nice_yaml(indent=2) }}", dest: "{{ component_checkpoint_file }}", mode: "{{ component_file_mode }}" }

# The `adopted` mode: the original pod, with the desired version and flags.
component_original_pod: "{{ lookup('file', adopted_dir ~ '/' ~ inventory_hostname ~ '/' ~ component_name ~ '.yaml') | from_yaml }}"
component_original_container: "{{ component_original_pod.spec.containers | selectattr('name', 'eq', component_name) | first | default(component_original_pod.spec.containers[0]) }}"
component_argv_field: "{{ 'args' if 'args' in component_original_container else 'command' }}"
component_adopted_image: "{{ component_original_container.image if component_original_container.image is search(component_tag ~ '(@|$)') else (component_original_container.image | regex_replace('(:[^:/@]+)?(@.*)?$', '')) ~ component_tag }}"
component_tag: "{{ component_image | regex_replace('^.*(:[^:/]+)$', '\\1') }}"
component_adopted: "{{ lookup('template', 'adopted.j2', convert_data=false) | from_json }}"
component_adopted_uid: "{{ component_adopted | to_json | hash('md5') }}"
component_adopted_pod: "{{ component_adopted | combine({'metadata': {'uid': component_adopted_uid}}, recursive=true) }}"

# No DaemonSet gets its pods without this component, not even its own.
component_is_control_plane: "{{ component_name in ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] }}"

# The host's address and Node name for use in the command. All pods of a DaemonSet share one command.
component_address: "{{ '$(HOST_ADDRESS)' if component_pattern == 'self-hosted' else node_address }}"
component_node: "{{ '$(HOST_NAME)' if component_pattern == 'self-hosted' else node_name }}"

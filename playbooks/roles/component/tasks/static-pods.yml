# kplay derives the pod's UID from its configuration. The kubelet creates a directory with that UID when it creates the container, after
# the previous pod has stopped, so from then on only the new pod can respond.
- name: Check whether the kubelet runs the desired pod of {{ component_name }}
  stat:
    path: "{{ component_container_dir }}"
  register: component_container

- name: Install the image of {{ component_name }}
  include_tasks: pull.yml
  when: not component_container.stat.exists

- name: Remove {{ component_name }} from other deployment modes
  include_tasks: remove.yml

- name: Restart the unhealthy pod of {{ component_name }}
  include_tasks: restart-pod.yml
  when: component_force_restart and component_container.stat.exists

- name: Write the manifest of {{ component_name }}
  copy:
    content: "{{ component_manifest | to_nice_yaml(indent=2) }}"
    dest: "{{ kube_dir }}/manifests/{{ component_name }}.yaml"
    mode: "{{ component_file_mode }}"
  register: component_run

# The previous pod stops first. A kubelet that has just started, as in an upgrade, may spend two minutes looking for that pod's volumes.
- name: Wait until the kubelet runs {{ component_name }}
  wait_for:
    path: "{{ component_container_dir }}"
    timeout: 300
    msg: The kubelet on {{ inventory_hostname }} has not started {{ component_name }}. Run `journalctl -u kubelet` on that host.
  when: component_run is changed or not component_container.stat.exists

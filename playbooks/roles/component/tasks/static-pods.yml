# The pod's uid is ours and another one for each configuration. The kubelet makes a folder of that name when it makes the container, which is
# after the pod of before has ended: so what answers from then on is the new one.
- name: see whether the kubelet runs this {{ component_name }}
  stat:
    path: "{{ component_container_dir }}"
  register: component_container

- name: have its image
  include_tasks: pull.yml
  when: not component_container.stat.exists

- name: give up another pattern
  include_tasks: remove.yml

- name: start anew what does not work
  include_tasks: restart-pod.yml
  when: component_force_restart and component_container.stat.exists

- name: write the pod of {{ component_name }}
  copy:
    content: "{{ component_manifest | to_nice_yaml(indent=2) }}"
    dest: "{{ kube_dir }}/manifests/{{ component_name }}.yaml"
    mode: '0644'
  register: component_run

# The pod of before ends first. A kubelet that was just started, as in an upgrade, may look for that pod's volumes for two minutes.
- name: wait until the kubelet runs it
  wait_for:
    path: "{{ component_container_dir }}"
    timeout: 300
    msg: the kubelet of {{ inventory_hostname }} does not run {{ component_name }} (journalctl -u kubelet there)
  when: component_run is changed or not component_container.stat.exists

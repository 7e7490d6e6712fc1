- name: refuse a version that the API servers cannot go to
  import_tasks: skew.yml

- name: have a control plane without an API
  import_tasks: checkpoints.yml
  when: kube_pattern == 'self-hosted'

- name: run the API server
  import_tasks: apiserver.yml

- name: wait until the API is there
  import_tasks: ready.yml

# A controller manager that finds no API ends, and is started again and again.
- name: run those that take over from one another
  import_tasks: controllers.yml

# Also when nothing was repaired: the controllers exit when they lose their leases, as they do while the only etcd member or API server restarts.
- name: Wait until the control plane is healthy
  include_role:
    name: component
    tasks_from: wait-healthy
  vars:
    component_probes: "{{ kube_master_probes }}"
  when: not ansible_check_mode

- name: allow what kplay asks for
  import_tasks: rbac.yml

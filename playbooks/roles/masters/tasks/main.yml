- name: Check that the API servers can run kube_version
  import_tasks: skew.yml

- name: Set up the checkpoints of a self-hosted control plane
  import_tasks: checkpoints.yml
  when: kube_pattern == 'self-hosted'

- name: Reconcile the API server
  import_tasks: apiserver.yml

- name: Wait until the API is available
  import_tasks: ready.yml

# A controller manager that cannot reach the API exits and goes into a crash loop.
- name: Reconcile the controller manager and the scheduler
  import_tasks: controllers.yml

# Also when nothing was repaired: the controllers exit when they lose their leases, as they do while the only etcd member or API server
# restarts.
- name: Wait until the control plane is healthy
  include_role:
    name: component
    tasks_from: wait-healthy
  vars:
    component_probes: "{{ kube_master_probes }}"
  when: not ansible_check_mode

- name: Apply the RBAC rules that kplay needs
  import_tasks: rbac.yml

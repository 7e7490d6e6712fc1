# One member at a time in a running cluster: unpacking an image competes with etcd for disk and CPU, and must not slow down a quorum.
- name: Pull the etcd image into Docker
  throttle: "{{ etcd_pulls_at_once }}"
  docker_image:
    name: "{{ etcd_image }}"
    source: pull
  when: etcd_variant not in ['adopted', 'foreign'] and not etcd_is_upstream
  any_errors_fatal: true

- name: Install the locked image of etcd
  include_role:
    name: component
    tasks_from: pull
    apply: { any_errors_fatal: true }
  vars:
    component_name: etcd
    component_image: "{{ etcd_image }}"
    component_pattern: "{{ 'systemd' if etcd_variant == 'binary' else 'docker' }}"
    component_force_restart: false
    component_pulls_at_once: "{{ etcd_pulls_at_once }}"
  when: etcd_variant not in ['adopted', 'foreign'] and etcd_is_upstream

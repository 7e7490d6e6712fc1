# systemd never restarts a unit whose required Docker failed to start, nor one that starts too often. An older unit with those settings is
# edited in place, which needs no restart.
- name: Check whether etcd has a systemd unit
  stat:
    path: /etc/systemd/system/etcd.service
  register: etcd_unit

- name: Make systemd always restart etcd
  replace:
    path: /etc/systemd/system/etcd.service
    regexp: ^Requires=docker.service$
    replace: "Wants=docker.service\nStartLimitIntervalSec=0"
  register: etcd_unit_dependency
  guard: none
  when: etcd_unit.stat.exists

- name: Choose the log rotation for Docker
  include_role:
    name: component
    tasks_from: log-rotation
  when: component_log_options is not defined

- name: Write the etcd unit
  template:
    src: etcd.service.j2
    dest: /etc/systemd/system/etcd.service
    mode: '0644'
  register: etcd_unit

- name: Run the etcd unit
  systemd:
    name: etcd
    state: "{{ 'restarted' if etcd_unit is changed or etcd_force_restart else 'started' }}"
    enabled: true
    daemon_reload: "{{ etcd_unit is changed or etcd_unit_dependency is changed }}"
  register: etcd_run

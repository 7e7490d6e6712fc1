- name: Choose the log rotation for Docker
  include_role:
    name: component
    tasks_from: log-rotation
  when: component_log_options is not defined

- name: see whether a unit runs the member
  stat:
    path: /etc/systemd/system/etcd.service
  register: etcd_unit

- name: give up the unit
  when: etcd_unit.stat.exists
  block:
    - name: stop it
      systemd:
        name: etcd
        state: stopped
        enabled: false

    - name: remove it
      file:
        path: /etc/systemd/system/etcd.service
        state: absent

# A member that was founded a moment ago needs no proof that its image runs.
- name: run etcd in docker
  docker_run:
    command: "{{ lookup('template', 'etcd-command.j2') }}"
    recreate: "{{ etcd_force_restart }}"
    settle: "{{ 2 if etcd_with_data | default(etcd_members) else 0 }}"
    stop_timeout: "{{ etcd_stop_seconds | default(omit) }}"
  register: etcd_run

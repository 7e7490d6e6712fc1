- name: Choose the log rotation for Docker
  include_role:
    name: component
    tasks_from: log-rotation
  when: component_log_options is not defined

- name: Check whether etcd has a systemd unit
  stat:
    path: /etc/systemd/system/etcd.service
  register: etcd_unit

- name: Remove etcd from systemd
  when: etcd_unit.stat.exists
  block:
    - name: Stop the etcd unit
      systemd:
        name: etcd
        state: stopped
        enabled: false

    - name: Remove the etcd unit file
      file:
        path: /etc/systemd/system/etcd.service
        state: absent

# During a bootstrap the health check follows at once, so the container needs no time to settle.
- name: Run etcd in Docker
  docker_run:
    command: "{{ lookup('template', 'etcd-command.j2') }}"
    recreate: "{{ etcd_force_restart }}"
    settle: "{{ 2 if etcd_with_data | default(etcd_members) else 0 }}"
    stop_timeout: "{{ etcd_stop_seconds | default(omit) }}"
  register: etcd_run

# A member can be running but unresponsive.
- name: Probe the etcd member's health endpoint
  include_role:
    name: component
    tasks_from: probe
  vars:
    component_probes:
      etcd: answers '{{ etcd_scheme }}://127.0.0.1:2379/health?exclude=NOSPACE'{{ ' ' ~ etcd_credentials if etcd_tls | bool else '' }}

- name: Restart the unhealthy etcd member
  include_tasks: member.yml
  vars:
    etcd_force_restart: true
  when: component_probe_result.stdout != ''

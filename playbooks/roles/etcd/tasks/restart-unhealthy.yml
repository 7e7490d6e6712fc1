# A member may run and not answer.
- name: ask the member whether it works
  include_role:
    name: component
    tasks_from: probe
  vars:
    component_probes:
      etcd: answers '{{ etcd_scheme }}://127.0.0.1:2379/health?exclude=NOSPACE'{{ ' ' ~ etcd_credentials if etcd_tls | bool else '' }}

- name: start one anew that does not
  include_tasks: member.yml
  vars:
    etcd_force_restart: true
  when: component_probe_result.stdout != ''

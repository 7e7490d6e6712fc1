# Read-only. A host that cannot be read is a result of the audit.
- name: Read the flags, configuration and file permissions of the components
  guard: none
  shell: |
    {{ lookup('template', role_path ~ '/../component/templates/own-pids.sh.j2') }}
    set -- {{ kube_dir | quote }}
    {{ lookup('file', 'inspect.sh') }}
  register: audit_inspection
  timeout: 30
  changed_when: false
  ignore_errors: true
  ignore_unreachable: true
  check_mode: false

- name: Record the host's variables and what was read
  set_fact:
    audit_host:
      name: "{{ inventory_hostname }}"
      groups: "{{ group_names }}"
      is_adopted: "{{ kube_pattern == 'adopted' }}"
      is_hardened: "{{ kube_is_hardened }}"
      output: "{{ audit_inspection.stdout | default('') }}"
      error: "{{ '' if audit_inspection.rc | default(1) == 0 else audit_inspection.stderr | default('') or audit_inspection.msg }}"

- name: Evaluate the controls
  cluster_audit:
    hosts: "{{ ansible_play_hosts_all | map('extract', hostvars, 'audit_host') | list }}"
  register: audit_report
  run_once: true

- name: Print the report
  debug:
    msg: "{{ audit_report.lines }}"
  run_once: true

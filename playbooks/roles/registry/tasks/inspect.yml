- name: see how the registry is
  script: &look look.sh {{ registry_address | quote }} {{ registry_status }} {{ registry_redis_port }}
  register: registry_probe
  changed_when: false
  check_mode: false

- name: see how those are that this run leaves out
  script: *look
  delegate_to: "{{ item }}"
  loop: "{{ registry_hosts | difference(ansible_play_hosts) }}"
  run_once: true
  register: registry_probe_others
  ignore_unreachable: true
  changed_when: false
  check_mode: false

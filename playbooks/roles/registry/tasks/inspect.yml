- name: Inspect the registry on this host
  script: &inspect inspect.sh {{ registry_address | quote }} {{ registry_status }} {{ registry_redis_port }}
  register: registry_probe
  changed_when: false
  check_mode: false

- name: Inspect the registry hosts that are not in this run
  script: *inspect
  delegate_to: "{{ item }}"
  loop: "{{ registry_hosts | difference(ansible_play_hosts) }}"
  run_once: true
  register: registry_probe_others
  ignore_unreachable: true
  changed_when: false
  check_mode: false

- name: take {{ registry_leaves | default('the registry') }} off the host
  script: leave.sh {{ 'look' if ansible_check_mode else 'remove' }} {{ registry_leaves | default('') }}
  register: registry_left
  changed_when: registry_left.stdout != ''
  check_mode: false

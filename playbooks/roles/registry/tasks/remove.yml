- name: Remove {{ registry_removed_component | default('the registry') }} from the host
  script: leave.sh {{ 'look' if ansible_check_mode else 'remove' }} {{ registry_removed_component | default('') }}
  register: registry_removal
  changed_when: registry_removal.stdout != ''
  check_mode: false

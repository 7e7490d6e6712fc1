- name: keep all from writing where CephFS is not mounted
  script: place.sh {{ 'look' if ansible_check_mode else 'lock' }} {{ kube_cephfs }}
  register: storage_place
  changed_when: storage_place.stdout != ''
  check_mode: false
  guard: none

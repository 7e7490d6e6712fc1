- name: List the cluster's components and files on the host
  guard: none
  script: wipe.sh look {{ wipe_etcd_data | quote }} {{ wipe_components | join(' ') }}
  register: wipe_found
  changed_when: false
  check_mode: false

- name: Record whether the host has etcd data
  set_fact:
    wipe_has_etcd: "{{ 'path ' ~ wipe_etcd_data in wipe_found.stdout_lines }}"

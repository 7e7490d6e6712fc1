- name: Determine the cluster name
  include_role:
    name: pki
    tasks_from: cluster-name
  when: cluster_pki_name is not defined

- name: Delete the certificate of metrics-server
  file:
    path: "{{ addons_pki }}.{{ item }}"
    state: absent
  loop: [crt, key]
  delegate_to: localhost
  run_once: true
  become: false

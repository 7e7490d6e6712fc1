# upgrade.yaml installs no certificates, so the variable alone must not add flags for files that the host may lack.
- name: Check whether the host has the CA for certificate signing requests
  stat:
    path: "{{ kube_pki }}/client-ca.crt"
    get_checksum: false
  register: masters_client_ca
  when: kube_signs_csrs

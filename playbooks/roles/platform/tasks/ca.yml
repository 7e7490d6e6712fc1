# Creates or renews platform_ca. After a first run with --check it does not exist yet.
- name: Determine the cluster name
  include_role:
    name: pki
    tasks_from: cluster-name
  when: cluster_pki_name is not defined

- name: Maintain the platform CA on the controller
  delegate_to: localhost
  run_once: true
  become: false
  block:
    - name: Create the PKI directory
      file:
        path: "{{ pki_dir }}"
        state: directory
        mode: '0700'

    - name: Create or renew the platform CA
      certificate:
        ca: true
        path: "{{ platform_ca }}.crt"
        key_path: "{{ platform_ca }}.key"
        common_name: platform-ca
        days: "{{ pki_ca_days | default(3650) }}"
        renew_days: "{{ pki_ca_renew_days | default(365) }}"

# platform_ca is there afterwards, but for a first run with --check.
- name: know what the cluster is called
  include_role:
    name: pki
    tasks_from: cluster-name
  when: cluster_pki_name is not defined

- name: keep the platform's authority
  delegate_to: localhost
  run_once: true
  become: false
  block:
    - name: make a folder that only its owner reads
      file:
        path: "{{ pki_dir }}"
        state: directory
        mode: '0700'

    - name: authority of the platform
      certificate:
        ca: true
        path: "{{ platform_ca }}.crt"
        key_path: "{{ platform_ca }}.key"
        common_name: platform-ca
        days: "{{ pki_ca_days | default(3650) }}"
        renew_days: "{{ pki_ca_renew_days | default(365) }}"

# On the controller, and their keys stay there. With them the two keys that all masters share, and the administrator's certificate.
- name: know what the cluster is called
  include_tasks: cluster-name.yml
  when: cluster_pki_name is not defined

- name: keep the authorities
  delegate_to: localhost
  run_once: true
  become: false
  block:
    - name: make a folder that only its owner reads
      file:
        path: "{{ item }}"
        state: directory
        mode: '0700'
      loop:
        - "{{ pki_dir }}"
        - "{{ pki_dir }}/etcd"

    - name: authorities
      certificate:
        ca: true
        path: "{{ pki_dir }}/{{ item.file }}.crt"
        key_path: "{{ pki_dir }}/{{ item.file }}.key"
        common_name: "{{ item.common_name }}"
        days: "{{ pki_ca_days }}"
        renew_days: "{{ pki_ca_renew_days }}"
      loop: "{{ pki_cas }}"
      loop_control:
        label: "{{ item.common_name }}"

    - name: key that signs the tokens of service accounts
      key_pair:
        path: "{{ pki_dir }}/sa.key"
        public_path: "{{ pki_dir }}/sa.pub"

    - name: certificate of the administrator
      certificate:
        path: "{{ pki_dir }}/admin.crt"
        key_path: "{{ pki_dir }}/admin.key"
        common_name: kubernetes-admin
        organization: system:masters
        usages: [clientAuth]
        ca_cert: "{{ pki_dir }}/ca.crt"
        ca_key: "{{ pki_dir }}/ca.key"
        days: "{{ pki_days }}"
        renew_days: "{{ pki_renew_days }}"

# Creates the CAs on the controller, where their keys stay, with the service account key pair and the admin certificate.
- name: Determine the cluster's name
  include_tasks: cluster-name.yml
  when: cluster_pki_name is not defined

- name: Maintain the CAs on the controller
  delegate_to: localhost
  run_once: true
  become: false
  block:
    - name: Create the PKI directory on the controller
      file:
        path: "{{ item }}"
        state: directory
        mode: '0700'
      loop:
        - "{{ pki_dir }}"
        - "{{ pki_dir }}/etcd"

    # No API server runs before the CA exists, so the two rounds of encrypt.yaml are not needed.
    - name: Encrypt the Secrets of a new cluster from the start
      when: kube_is_hardened and cluster_bootstrap_name is not defined and (pki_dir ~ '/ca.crt') is not file and not ansible_check_mode
      block:
        - name: Generate the encryption key on the controller
          import_tasks: encryption-key.yml

        - name: Record that all API servers can decrypt Secrets
          copy:
            content: ''
            dest: "{{ pki_dir }}/encryption/read-by-all"
            mode: '0600'

    - name: Create or renew the CAs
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

    - name: Create or renew the CA for certificate signing requests
      certificate:
        ca: true
        path: "{{ pki_dir }}/csr-ca.crt"
        key_path: "{{ pki_dir }}/csr-ca.key"
        common_name: csr-ca
        days: "{{ pki_ca_days }}"
        renew_days: "{{ pki_ca_renew_days }}"
      when: kube_signs_csrs

    - name: Create the service account signing key
      key_pair:
        path: "{{ pki_dir }}/sa.key"
        public_path: "{{ pki_dir }}/sa.pub"

    - name: Issue the admin certificate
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

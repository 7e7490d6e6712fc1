# Installs the certificates and kubeconfigs that a host needs for each of its groups.
- name: Determine the cluster's name
  include_tasks: cluster-name.yml
  when: cluster_pki_name is not defined

- name: Create the host's certificate directory
  file:
    path: "{{ pki_hosts_dir }}/etcd"
    state: directory
    mode: '0755'
  when: kube_pattern != 'adopted'

- name: Find the adopted certificates that are due for renewal
  include_tasks: adopted.yml
  when: kube_pattern == 'adopted'

# First, because this task refuses a host whose certificates come from another CA.
- name: Issue the host's certificates
  certificate:
    path: "{{ pki_hosts_dir }}/{{ item.file }}.crt"
    key_path: "{{ pki_hosts_dir }}/{{ item.file }}.key"
    common_name: "{{ item.common_name }}"
    organization: "{{ item.organization | default([]) }}"
    subject_alt_names: "{{ item.names | default([]) }}"
    usages: "{{ item.usages }}"
    ca_cert: "{{ pki_dir }}/{{ item.authority }}.crt"
    ca_key: "{{ pki_dir }}/{{ item.authority }}.key"
    days: "{{ pki_days }}"
    renew_days: "{{ pki_days - 1 if pki_all else pki_renew_days }}"
    key_type: "{{ pki_key_type }}"
    foreign: "{{ pki_foreign }}"
  loop: "{{ pki_issued }}"
  loop_control:
    label: "{{ item.file }}"

- name: Install the CA certificates
  copy:
    src: "{{ pki_trusted }}/{{ item }}.crt"
    dest: "{{ pki_hosts_dir }}/{{ item }}.crt"
    mode: '0644'
  loop: "{{ pki_issued | map(attribute='authority') | unique }}"
  # In check mode the CAs may not exist yet.
  when: not ansible_check_mode or (pki_dir ~ '/' ~ item ~ '.crt') is file

- name: Write the kubeconfigs
  template:
    src: kubeconfig.j2
    dest: "{{ pki_config_dir }}/{{ item.name }}.conf"
    mode: '0600'
  loop: "{{ pki_kubeconfigs | selectattr('name', 'in', pki_written) }}"
  loop_control:
    label: "{{ item.name }}"

- name: Install the credentials of the control plane
  when: pki_is_control_plane
  block:
    - name: Install the service account keys
      copy:
        src: "{{ item.from }}/{{ item.file }}"
        dest: "{{ pki_hosts_dir }}/{{ item.file }}"
        mode: "{{ item.mode | default(omit) }}"
      loop:
        - { from: "{{ pki_dir }}", file: sa.key, mode: '0600' }
        - { from: "{{ pki_trusted }}", file: sa.pub }
      loop_control:
        label: "{{ item.file }}"
      when: not ansible_check_mode or (pki_dir ~ '/' ~ item.file) is file
      diff: false

    # client-ca.crt comes last: the components get their flags once it exists.
    - name: Install the CA for certificate signing requests
      when: kube_signs_csrs and (pki_dir ~ '/csr-ca.crt') is file
      block:
        - name: Install the certificate and key of the CA for signing requests
          copy:
            src: "{{ pki_dir }}/{{ item.file }}"
            dest: "{{ pki_hosts_dir }}/{{ item.file }}"
            mode: "{{ item.mode }}"
          loop: [{ file: csr-ca.key, mode: '0600' }, { file: csr-ca.crt, mode: '0644' }]
          loop_control:
            label: "{{ item.file }}"
          diff: false

        - name: Write the bundle of CAs that the API server trusts for clients
          copy:
            content: "{{ lookup('file', pki_trusted ~ '/ca.crt') }}\n{{ lookup('file', pki_dir ~ '/csr-ca.crt') }}\n"
            dest: "{{ pki_hosts_dir }}/client-ca.crt"
            mode: '0644'

    # This is the only kubeconfig that can be copied elsewhere, because it embeds its certificate and key.
    - name: Write the admin kubeconfig
      template:
        src: admin.conf.j2
        dest: "{{ pki_config_dir }}/admin.conf"
        mode: '0600'
      when: "'admin' in pki_written and (not ansible_check_mode or (pki_dir ~ '/admin.crt') is file)"
      diff: false

- name: Renew the certificates that adopted kubeconfigs embed
  include_tasks: kubeconfig-adopted.yml
  loop: "{{ pki_due.kubeconfigs }}"
  loop_control:
    loop_var: pki_config
    label: "{{ pki_config.name }}"
  when: kube_pattern == 'adopted' and pki_is_control_plane

- name: Install the encryption key for Secrets
  import_tasks: encryption.yml
  when: kube_pattern != 'adopted' and groups['masters'] | default([]) | select('in', ansible_play_batch) | list | length > 0

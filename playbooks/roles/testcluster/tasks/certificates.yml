# Issued on the controller, in a private temporary directory.
- name: Issue the test cluster's certificates
  become: false
  block:
    - name: Create a temporary PKI directory
      tempfile:
        state: directory
      register: testcluster_tempdir

    - name: Create the test cluster's CA
      certificate:
        ca: true
        path: "{{ testcluster_tempdir.path }}/ca.crt"
        key_path: "{{ testcluster_tempdir.path }}/ca.key"
        common_name: kubernetes
        days: 3650

    - name: Create the service account signing key
      key_pair:
        path: "{{ testcluster_tempdir.path }}/sa.key"
        public_path: "{{ testcluster_tempdir.path }}/sa.pub"

    - name: Issue the component and admin certificates
      certificate:
        path: "{{ testcluster_tempdir.path }}/{{ item.file }}.crt"
        key_path: "{{ testcluster_tempdir.path }}/{{ item.file }}.key"
        common_name: "{{ item.name }}"
        organization: "{{ item.organization | default([]) }}"
        subject_alt_names: "{{ item.names | default([]) }}"
        usages: ["{{ 'serverAuth' if item.names is defined else 'clientAuth' }}"]
        ca_cert: "{{ testcluster_tempdir.path }}/ca.crt"
        ca_key: "{{ testcluster_tempdir.path }}/ca.key"
        days: 3650
      loop: "{{ testcluster_leaf_certificates }}"
      loop_control:
        label: "{{ item.file }}"

    - name: Read the issued certificates and keys
      slurp:
        src: "{{ testcluster_tempdir.path }}/{{ item }}"
      loop: "{{ testcluster_files }}"
      register: testcluster_issued
      no_log: true
  always:
    - name: Delete the temporary PKI directory
      file:
        path: "{{ testcluster_tempdir.path }}"
        state: absent

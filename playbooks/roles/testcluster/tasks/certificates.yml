# Made on the controller, in a folder that only its owner reads and that is gone afterwards.
- name: certificates
  become: false
  block:
    - name: make a folder for them
      tempfile:
        state: directory
      register: testcluster_tempdir

    - name: authority
      certificate:
        ca: true
        path: "{{ testcluster_tempdir.path }}/ca.crt"
        key_path: "{{ testcluster_tempdir.path }}/ca.key"
        common_name: kubernetes
        days: 3650

    - name: key that signs the tokens of service accounts
      key_pair:
        path: "{{ testcluster_tempdir.path }}/sa.key"
        public_path: "{{ testcluster_tempdir.path }}/sa.pub"

    - name: certificates of its components and of its administrator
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

    - name: read them
      slurp:
        src: "{{ testcluster_tempdir.path }}/{{ item }}"
      loop: "{{ testcluster_files }}"
      register: testcluster_issued
      no_log: true
  always:
    - name: remove the folder
      file:
        path: "{{ testcluster_tempdir.path }}"
        state: absent

# The file on the host decides, not a variable: an API server that is started without it cannot read any Secret.
- name: Check whether Secrets are encrypted at rest
  stat:
    path: "{{ kube_pki }}/secrets-key.json"
  register: masters_encryption
  when: kube_pattern != 'adopted'

- name: Look for the CA for certificate signing requests
  import_tasks: csr-ca.yml

- name: Create the API server's directories
  file:
    path: "{{ item }}"
    state: directory
    mode: '0700'
  loop: "{{ masters_api_config.directories }}"
  guard: none

- name: Reconcile the API server under its guard
  guard: apiserver
  block:
    - name: Write the API server's configuration files
      copy:
        content: "{{ item.value | to_nice_yaml(indent=2) }}"
        dest: "{{ item.key }}"
        mode: '0600'
      loop: "{{ masters_api_config.files | dict2items }}"
      loop_control:
        label: "{{ item.key }}"

    - name: Run the API server
      include_role:
        name: component
      vars:
        component_name: kube-apiserver
        component_image: "{{ kube_images['kube-apiserver'] }}"
        component_stop_seconds: "{{ masters_stop_seconds }}"
        component_reads: ["{{ kube_dir }}"]
        component_command: "{{ lookup('template', 'apiserver.j2').split() + masters_api_config.flags + masters_port_sharing_flags }}"
        component_config: "{{ masters_encryption.stat.checksum | default('') }}{{ masters_api_config.files | to_json | hash('sha1') if masters_api_config.files else '' }}"
        component_writes: "{{ [kube_audit_dir] if kube_is_hardened else [] }}"
        component_container_fields: "{{ masters_api_config.container }}"
        component_file_mode: "{{ kube_file_mode }}"

- name: Record whether the API server was restarted
  set_fact:
    masters_run: "{{ component_run }}"

- name: List the nodes
  k8s_info:
    kind: Node
  register: verify_all_nodes

- name: Check that a node is Ready
  assert:
    that: verify_all_nodes.resources | kplay.cluster.ready_nodes | length > 0
    fail_msg: No node is Ready, so no test pod can start. `kplay status` shows why.
    quiet: true

- name: List the StorageClasses
  k8s_info:
    api_version: storage.k8s.io/v1
    kind: StorageClass
  register: verify_classes

- name: Issue the webhook's certificate with a temporary CA
  delegate_to: localhost
  become: false
  block:
    - name: Create a temporary directory on the controller
      tempfile:
        state: directory
      register: verify_directory
      changed_when: false

    - name: Create the temporary CA
      certificate:
        ca: true
        path: "{{ verify_directory.path }}/ca.crt"
        key_path: "{{ verify_directory.path }}/ca.key"
        common_name: kplay-verify
      changed_when: false

    - name: Issue the webhook's certificate
      certificate:
        path: "{{ verify_directory.path }}/tls.crt"
        key_path: "{{ verify_directory.path }}/tls.key"
        common_name: webhook
        subject_alt_names: ["web.{{ verify_namespace }}.svc"]
        ca_cert: "{{ verify_directory.path }}/ca.crt"
        ca_key: "{{ verify_directory.path }}/ca.key"
      changed_when: false

    - name: Read the webhook's certificate
      set_fact:
        verify_tls:
          ca: "{{ lookup('file', verify_directory.path ~ '/ca.crt') | b64encode }}"
          crt: "{{ lookup('file', verify_directory.path ~ '/tls.crt') | b64encode }}"
          key: "{{ lookup('file', verify_directory.path ~ '/tls.key') | b64encode }}"
      no_log: true
  always:
    - name: Delete the temporary CA
      file:
        path: "{{ verify_directory.path }}"
        state: absent
      changed_when: false
      when: verify_directory.path is defined

- name: Start a test pod on each chosen node
  k8s:
    template: pods.yaml.j2
    wait: true
    wait_sleep: 1
    wait_timeout: 180
  vars:
    verify_chosen: "{{ (verify_all_nodes.resources | kplay.cluster.ready_nodes | shuffle)[:verify_nodes | int] }}"
  register: verify_started
  changed_when: false

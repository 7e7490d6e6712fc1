# The file on the host decides, not a variable: an API server that is started without it cannot read any Secret.
- name: Check whether Secrets are encrypted at rest
  stat:
    path: "{{ kube_pki }}/secrets-key.json"
  register: masters_encryption
  when: kube_pattern != 'adopted'

- name: Reconcile the API server under its guard
  guard: apiserver
  block:
    - name: Run the API server
      include_role:
        name: component
      vars:
        component_name: kube-apiserver
        component_image: "{{ kube_images['kube-apiserver'] }}"
        component_stop_seconds: "{{ masters_stop_seconds }}"
        component_reads: ["{{ kube_dir }}"]
        component_command: "{{ lookup('template', 'apiserver.j2').split() + masters_port_sharing_flags }}"
        component_config: "{{ masters_encryption.stat.checksum | default('') }}"

- name: Record whether the API server was restarted
  set_fact:
    masters_run: "{{ component_run }}"

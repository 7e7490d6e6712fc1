# The host's own file says it, and no variable: an API server that was started without it could read no Secret.
- name: see whether Secrets are encrypted
  stat:
    path: "{{ kube_pki }}/secrets-key.json"
  register: masters_encryption
  when: kube_pattern != 'adopted'

- name: one API server at a time
  guard: apiserver
  block:
    - name: run the API server
      include_role:
        name: component
      vars:
        component_name: kube-apiserver
        component_image: "{{ kube_images['kube-apiserver'] }}"
        component_stop_seconds: "{{ masters_stop_seconds }}"
        component_reads: ["{{ kube_dir }}"]
        component_command: "{{ lookup('template', 'apiserver.j2').split() + masters_port_sharing_flags }}"
        component_config: "{{ masters_encryption.stat.checksum | default('') }}"

- name: know whether it was started
  set_fact:
    masters_run: "{{ component_run }}"

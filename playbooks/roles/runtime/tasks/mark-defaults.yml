- name: Create the directory of Kubernetes' configuration
  file:
    path: "{{ kube_defaults_file | dirname }}"
    state: directory

- name: Record the host's kube_defaults
  copy:
    content: "{{ kube_defaults }}\n"
    dest: "{{ kube_defaults_file }}"
    mode: '0644'

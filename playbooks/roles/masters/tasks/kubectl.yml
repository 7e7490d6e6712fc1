- name: Download kubectl
  include_role:
    name: artifacts
    tasks_from: file
  vars:
    artifacts_file: kubectl
    artifacts_version: "{{ kube_release }}"

- name: Check for another kubectl
  stat:
    path: /usr/local/bin/kubectl
    get_checksum: false
  register: masters_kubectl

- name: Link kubectl into /usr/local/bin
  file:
    path: /usr/local/bin/kubectl
    src: /opt/kplay/kubectl-{{ kube_release }}/kubectl
    state: link
    follow: false
    force: true
  when: not masters_kubectl.stat.exists or (masters_kubectl.stat.lnk_target | default('')).startswith('/opt/kplay/')

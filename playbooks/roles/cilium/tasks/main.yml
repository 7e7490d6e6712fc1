- name: Install the Cilium pod network
  include_tasks: present.yml
  when: kube_has_cilium

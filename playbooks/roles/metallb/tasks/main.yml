- name: Install MetalLB
  include_tasks: present.yml
  when: kube_has_metallb

# The pools go first: deleting them needs MetalLB's webhook.
- name: Remove MetalLB
  k8s_set:
    name: "{{ item }}"
    state: absent
  loop: [metallb-config, metallb]
  delegate_to: "{{ cluster_master }}"
  run_once: true
  when: not kube_has_metallb

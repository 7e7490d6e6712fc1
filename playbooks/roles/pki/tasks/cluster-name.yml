# What was founded keeps its name, and its authorities, whatever the inventory is called by now. Each host's kubeconfig says it, and these are not lost
# before the cluster is. Asks, and changes nothing.
- name: see what the host calls its cluster
  slurp:
    src: "{{ pki_config_dir }}/kubelet.conf"
  register: pki_config
  failed_when: false
  check_mode: false

- name: see what masters call it that this run leaves out
  slurp:
    src: "{{ pki_config_dir }}/kubelet.conf"
  delegate_to: "{{ item }}"
  loop: "{{ groups['masters'] | default([]) | difference(ansible_play_hosts) }}"
  run_once: true
  register: pki_config_elsewhere
  failed_when: false
  ignore_unreachable: true
  check_mode: false

- name: keep the name
  set_fact:
    cluster_bootstrap_name: "{{ pki_names | first }}"
  when: pki_names | length > 0
  run_once: true
  vars:
    pki_play_kubeconfigs: "{{ (groups['masters'] | default([]) | intersect(ansible_play_hosts) + ansible_play_hosts) | map('extract', hostvars, 'pki_config') | select('defined') | list }}"
    pki_configs: "{{ (pki_play_kubeconfigs + pki_config_elsewhere.results) | selectattr('content', 'defined') | map(attribute='content') | map('b64decode') }}"
    pki_names: "{{ pki_configs | map('regex_findall', '(?m)^current-context: .*@(.+)$') | flatten }}"

# Beside the inventory, by the one name or the other: somebody who renamed the inventory may have renamed the folder with it.
- name: find the folder of its authorities
  set_fact:
    cluster_pki_name: "{{ kube_cluster if (pki_parent_dir ~ kube_cluster) is directory or (pki_parent_dir ~ pki_inventory) is not directory else pki_inventory }}"
  run_once: true
  vars:
    pki_parent_dir: "{{ inventory_dir | default('', true) }}/pki/"
    pki_inventory: "{{ inventory_file | default('', true) | basename }}"

# A cluster keeps its name and its CAs even if the inventory is renamed. The name is read from the kubelets' kubeconfigs, which last as
# long as the cluster. Changes nothing.
- name: Read the cluster's name from the kubelet's kubeconfig
  slurp:
    src: "{{ pki_config_dir }}/kubelet.conf"
  register: pki_config
  failed_when: false
  check_mode: false

- name: Read the cluster's name from control plane nodes outside this run
  slurp:
    src: "{{ pki_config_dir }}/kubelet.conf"
  delegate_to: "{{ item }}"
  loop: "{{ groups['masters'] | default([]) | difference(ansible_play_hosts) }}"
  run_once: true
  register: pki_config_elsewhere
  failed_when: false
  ignore_unreachable: true
  check_mode: false

- name: Record the name that the cluster was bootstrapped with
  set_fact:
    cluster_bootstrap_name: "{{ pki_names | first }}"
  when: pki_names | length > 0
  run_once: true
  vars:
    pki_play_kubeconfigs: "{{ (groups['masters'] | default([]) | intersect(ansible_play_hosts) + ansible_play_hosts) | map('extract', hostvars, 'pki_config') | select('defined') | list }}"
    pki_configs: "{{ (pki_play_kubeconfigs + pki_config_elsewhere.results) | selectattr('content', 'defined') | map(attribute='content') | map('b64decode') }}"
    pki_names: "{{ pki_configs | map('regex_findall', '(?m)^current-context: .*@(.+)$') | flatten }}"

# The PKI directory may have been renamed together with the inventory, so both names are tried.
- name: Find the cluster's PKI directory
  set_fact:
    cluster_pki_name: "{{ kube_cluster if (pki_parent_dir ~ kube_cluster) is directory or (pki_parent_dir ~ pki_inventory) is not directory else pki_inventory }}"
  run_once: true
  vars:
    pki_parent_dir: "{{ inventory_dir | default('', true) }}/pki/"
    pki_inventory: "{{ inventory_file | default('', true) | basename }}"

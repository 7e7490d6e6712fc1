# On the controller: the authorities, without which nothing can be renewed, and last the inventory. A run that was cut off before that is simply run again.
- name: make a folder that only its owner reads
  file:
    path: "{{ adopt_pki }}/etcd"
    state: directory
    mode: '0700'
  delegate_to: localhost
  become: false
  run_once: true

- name: have the authorities
  fetch:
    src: /etc/kubernetes/pki/{{ item }}
    dest: "{{ adopt_pki }}/{{ item }}"
    flat: true
  loop: [ca.crt, ca.key, front-proxy-ca.crt, front-proxy-ca.key, etcd/ca.crt, etcd/ca.key, sa.key, sa.pub]
  delegate_to: "{{ groups['etcds'][0] if item is match('etcd/') else inventory_hostname }}"
  run_once: true

- name: make an administrator's certificate, and keep the keys from others
  include_role:
    name: pki
    tasks_from: authority
  vars:
    pki_dir: "{{ adopt_pki }}"
    cluster_pki_name: "{{ adopt_name }}"

- name: allow what kplay asks for
  include_role:
    name: masters
    tasks_from: rbac

- name: see what nodes call the cluster, and its names
  slurp:
    src: "{{ item }}"
  loop: [/var/lib/kubelet/config.yaml, /etc/kubernetes/kubelet.conf]
  register: adopt_read
  run_once: true

# A master's own files name the API server beside it.
- name: see where the API is for all
  k8s_info:
    kind: ConfigMap
    namespace: kube-public
    name: cluster-info
  register: adopt_info
  run_once: true

- name: write the inventory
  template:
    src: inventory.j2
    dest: "{{ adopt_file }}"
    mode: '0644'
  delegate_to: localhost
  become: false
  run_once: true

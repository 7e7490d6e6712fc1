# Fetches the CAs, which renewals need, and writes the inventory last, so that an interrupted run can be repeated.
- name: Create the PKI directory on the controller
  file:
    path: "{{ adopt_pki }}/etcd"
    state: directory
    mode: '0700'
  delegate_to: localhost
  become: false
  run_once: true

- name: Fetch the CAs and the service account key
  fetch:
    src: /etc/kubernetes/pki/{{ item }}
    dest: "{{ adopt_pki }}/{{ item }}"
    flat: true
  loop: [ca.crt, ca.key, front-proxy-ca.crt, front-proxy-ca.key, etcd/ca.crt, etcd/ca.key, sa.key, sa.pub]
  delegate_to: "{{ groups['etcds'][0] if item.startswith('etcd/') else inventory_hostname }}"
  run_once: true

- name: Issue the admin certificate and restrict access to the keys
  include_role:
    name: pki
    tasks_from: authority
  vars:
    pki_dir: "{{ adopt_pki }}"
    cluster_pki_name: "{{ adopt_name }}"

- name: Apply the RBAC rules that kplay needs
  include_role:
    name: masters
    tasks_from: rbac

- name: Read the kubelet's configuration and kubeconfig
  slurp:
    src: "{{ item }}"
  loop: [/var/lib/kubelet/config.yaml, /etc/kubernetes/kubelet.conf]
  register: adopt_read
  run_once: true

# A control plane node's own kubeconfigs may point at its local API server.
- name: Get the cluster's API endpoint from cluster-info
  k8s_info:
    kind: ConfigMap
    namespace: kube-public
    name: cluster-info
  register: adopt_info
  run_once: true

- name: Write the inventory file
  template:
    src: inventory.j2
    dest: "{{ adopt_file }}"
    mode: '0644'
  delegate_to: localhost
  become: false
  run_once: true

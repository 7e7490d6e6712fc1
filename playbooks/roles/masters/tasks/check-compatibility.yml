# Checks that API servers at kube_version are compatible with the running kubelets and etcd.
# After a restart of etcd, the load balancer needs a few seconds to see that the API servers are ready again.
- name: Get the versions of the kubelets
  k8s_info:
    kind: Node
  register: masters_nodes
  until: masters_nodes is succeeded
  retries: 30
  delay: 1
  delegate_to: "{{ cluster_running.keys() | first }}"
  run_once: true
  check_mode: false

- name: Check the version skew between the API servers and the kubelets
  include_role:
    name: versions
    tasks_from: check-skew
  vars:
    versions_component: kubelet
    versions_wanted: "{{ masters_nodes.resources | map(attribute='status.nodeInfo.kubeletVersion') | map('regex_replace', '^v', '') | unique | list }}"
    versions_other: kube-apiserver
    versions_running: ["{{ kube_version }}"]
    versions_subject: >-
      the API servers cannot change to {{ kube_version }} while kubelets run {{ versions_wanted | sort | join(', ') }}

# In check mode etcd has not been upgraded.
- name: Check the API servers against the running etcd
  when: not ansible_check_mode and not masters_etcd_is_upgraded_first | default(false)
  block:
    - name: Get the versions of the etcd members
      uri:
        url: "{{ item }}/version"
        use_proxy: false
        ca_path: "{{ kube_pki ~ '/etcd/ca.crt' if kube_etcd_scheme == 'https' else omit }}"
        client_cert: "{{ kube_pki ~ '/apiserver-etcd-client.crt' if kube_etcd_scheme == 'https' else omit }}"
        client_key: "{{ kube_pki ~ '/apiserver-etcd-client.key' if kube_etcd_scheme == 'https' else omit }}"
        return_content: true
      delegate_to: "{{ cluster_running.keys() | first }}"
      loop: "{{ masters_etcd_servers.split(',') }}"
      run_once: true
      register: masters_etcd
      failed_when: false

    - name: Check that kube_version is compatible with the running etcd
      include_role:
        name: versions
        tasks_from: check-skew
      vars:
        versions_component: kube-apiserver
        versions_wanted: ["{{ kube_version }}"]
        versions_other: etcd
        versions_running: "{{ masters_etcd.results | selectattr('json', 'defined') | map(attribute='json.etcdserver') | list }}"
        versions_subject: "the API servers cannot change to {{ kube_version }} while etcd runs {{ versions_running | unique | sort | join(', ') }}"

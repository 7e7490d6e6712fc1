- name: Delete the test cluster's namespace
  k8s:
    state: absent
    kind: Namespace
    name: "{{ cluster }}"
    kubeconfig: "{{ testcluster_host_config }}"
    wait: true
    wait_sleep: 1
    wait_timeout: "{{ testcluster_timeout }}"
  delegate_to: "{{ testcluster_delegate }}"

- name: Delete the test cluster's kubeconfig
  file:
    path: "{{ testcluster_config }}"
    state: absent
  become: false

- name: take its namespace away, and all that is in it
  k8s:
    state: absent
    kind: Namespace
    name: "{{ cluster }}"
    kubeconfig: "{{ testcluster_host_config }}"
    wait: true
    wait_sleep: 1
    wait_timeout: "{{ testcluster_timeout }}"
  delegate_to: "{{ testcluster_delegate }}"

- name: remove its kubeconfig
  file:
    path: "{{ testcluster_config }}"
    state: absent
  become: false

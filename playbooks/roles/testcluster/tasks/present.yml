- name: see its certificates
  k8s_info:
    kind: Secret
    name: certificates
    namespace: "{{ cluster }}"
    kubeconfig: "{{ testcluster_host_config }}"
  delegate_to: "{{ testcluster_delegate }}"
  register: testcluster_secret
  no_log: true

- name: issue certificates
  include_tasks: certificates.yml
  when: testcluster_secret.resources | length == 0 and not ansible_check_mode

- name: run its control plane
  k8s:
    template: cluster.yaml.j2
    kubeconfig: "{{ testcluster_host_config }}"
    force_conflicts: true
    wait: true
    wait_sleep: 1
    wait_timeout: "{{ testcluster_timeout }}"
  delegate_to: "{{ testcluster_delegate }}"
  register: testcluster_run

- name: use it from here
  include_tasks: kubeconfig.yml
  when: not ansible_check_mode

- name: have as many nodes as are asked for
  include_tasks: nodes.yml
  when: nodes is defined and not ansible_check_mode

- name: say how to use it
  debug:
    msg: kubectl --kubeconfig {{ testcluster_config }} get nodes

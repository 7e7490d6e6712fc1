- name: Read the test cluster's certificates
  k8s_info:
    kind: Secret
    name: certificates
    namespace: "{{ cluster }}"
    kubeconfig: "{{ testcluster_host_config }}"
  delegate_to: "{{ testcluster_delegate }}"
  register: testcluster_secret
  no_log: true

- name: Create the certificates of a new test cluster
  include_tasks: certificates.yml
  when: testcluster_secret.resources | length == 0 and not ansible_check_mode

- name: Apply the test cluster's control plane
  k8s:
    template: cluster.yaml.j2
    kubeconfig: "{{ testcluster_host_config }}"
    force_conflicts: true
    wait: true
    wait_sleep: 1
    wait_timeout: "{{ testcluster_timeout }}"
  delegate_to: "{{ testcluster_delegate }}"
  register: testcluster_run

- name: Set up access to the test cluster
  include_tasks: kubeconfig.yml
  when: not ansible_check_mode

- name: Scale the simulated nodes
  include_tasks: nodes.yml
  when: nodes is defined and not ansible_check_mode

- name: Print how to use the test cluster
  debug:
    msg: kubectl --kubeconfig {{ testcluster_config }} get nodes

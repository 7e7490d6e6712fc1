- name: serve a page from the cluster
  k8s:
    template: web.yaml.j2
    force_conflicts: true
    wait: true
    wait_sleep: 1
    wait_timeout: 120
  run_once: true
  delegate_to: "{{ cluster_master }}"

- name: ask for it from every node
  uri:
    url: http://{{ smoke_address }}/
    use_proxy: false
    # A packet that comes before kube-proxy knows the Service goes nowhere, and so do those of the same connection that follow.
    timeout: 2
  register: smoke_answer
  until: smoke_answer is succeeded
  retries: 60
  delay: 1
  check_mode: false

- name: Test the cluster's DNS
  include_tasks: dns.yml
  when: "'dns' in kube_layers"

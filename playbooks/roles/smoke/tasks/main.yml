- name: Deploy the smoke test's web server
  k8s:
    template: web.yaml.j2
    force_conflicts: true
    wait: true
    wait_sleep: 1
    wait_timeout: 300
  run_once: true
  delegate_to: "{{ cluster_master }}"

- name: Request the smoke test's page from every node
  uri:
    url: http://{{ smoke_address }}/
    use_proxy: false
    # A connection that is opened before kube-proxy has programmed the Service never succeeds, so it is abandoned quickly and retried.
    timeout: 2
  register: smoke_answer
  until: smoke_answer is succeeded
  retries: 60
  delay: 1
  check_mode: false

- name: Test the cluster's DNS
  include_tasks: dns.yml
  when: "'dns' in kube_layers"

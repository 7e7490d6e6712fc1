- name: Wait for the cluster's DNS
  include_role:
    name: coredns
    tasks_from: ready

- name: Resolve names through CoreDNS
  run_once: true
  delegate_to: "{{ cluster_master }}"
  when: not ansible_check_mode
  block:
    - name: Resolve a Service's name through CoreDNS
      dns_query:
        name: web.kplay-smoke.svc.{{ kube_domain }}
        server: "{{ kube_dns_address }}"
      register: smoke_service
      until: smoke_address in smoke_service.addresses | default([])
      retries: 60
      delay: 1

    # In an air gap the host cannot resolve it.
    - name: Check whether the host resolves the external name
      guard: none
      command: timeout 3 getent ahostsv4 {{ smoke_external_name | quote }}
      register: smoke_on_host
      changed_when: false
      failed_when: false
      when: smoke_external_name != ''

    - name: Resolve an external name through CoreDNS
      dns_query:
        name: "{{ smoke_external_name }}"
        server: "{{ kube_dns_address }}"
      register: smoke_external
      until: smoke_external is succeeded
      retries: 60
      delay: 1
      when: smoke_on_host.rc | default(1) == 0

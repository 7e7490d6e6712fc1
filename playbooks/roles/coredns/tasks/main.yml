- name: Deploy the cluster's DNS
  when: "'dns' in kube_layers"
  run_once: true
  block:
    # Query all of them regardless of --limit, so that every run renders the same Corefile.
    - name: Find the DNS servers of the control plane nodes
      guard: none
      shell: "{{ kube_resolver_probe }}"
      delegate_to: "{{ item }}"
      loop: "{{ [] if coredns_forward else groups['masters'] }}"
      register: coredns_resolvers
      changed_when: false
      check_mode: false
      ignore_unreachable: true

    - name: Warn that pods cannot resolve external names
      debug:
        msg: >-
          No control plane node has an IPv4 DNS server that pods can reach, so pods resolve only cluster names. Set
          coredns_forward to your DNS servers.
      when: coredns_upstreams == []

    - name: Apply the CoreDNS manifests
      k8s:
        template: coredns.yaml.j2
        force_conflicts: true
      delegate_to: "{{ cluster_master }}"

- name: Install the flannel pod network
  when: kube_has_flannel
  block:
    - name: Create the directories of flannel
      file:
        path: "{{ item }}"
        state: directory
        mode: '0755'
      loop: [/etc/kube-flannel, /run/flannel]

    - name: Write flannel's network configuration
      copy:
        dest: /etc/kube-flannel/net-conf.json
        content: "{{ flannel_config | to_json }}\n"
        mode: '0644'

    - name: Apply flannel's RBAC rules
      k8s:
        template: rbac.yaml.j2
        force_conflicts: true
      delegate_to: "{{ cluster_master }}"
      run_once: true

    - name: Find the interface for the pod network
      include_role:
        name: cluster
        tasks_from: interface
      when: node_interface == '' and not kube_upstream

    - name: Run flannel without a guard, as its routes survive a restart
      guard: none
      block:
        - name: Run flannel
          include_role:
            name: component
          vars:
            component_name: flannel
            component_image: "{{ flannel_image }}"
            component_privileged: true
            component_env: "{{ kube_client_env | combine({'NODE_NAME': component_node}) }}"
            component_reads: [/etc/kube-flannel, "{{ kube_dir }}"]
            component_writes: [/run/flannel]
            component_command: "{{ flannel_command + flannel_ipv6_flags }}"
            component_config: "{{ kube_pod_cidr }} {{ flannel_port }}"

        # The controller manager assigns the pod subnet a few seconds after the node has registered.
        - name: Wait for the node's pod subnet
          wait_for:
            path: /run/flannel/subnet.env
            timeout: 300
            msg: flannel on {{ inventory_hostname }} got no pod subnet. `kplay status` shows where its log is.

        - name: Read the node's pod subnet
          slurp:
            src: /run/flannel/subnet.env
          register: flannel_env

        - name: Install the CNI plugin for bandwidth limits
          copy:
            src: kplay-bandwidth.sh
            dest: "{{ runtime_cni_dir | default('/opt/cni/bin') }}/kplay-bandwidth"
            mode: '0755'
          when: kube_has_policies

        - name: Write the CNI configuration
          template:
            src: conflist.j2
            dest: /etc/cni/net.d/10-flannel.conflist
            mode: "{{ kube_file_mode }}"

- name: Wait until the restarted node components are healthy
  include_role:
    name: component
    tasks_from: wait-healthy
  vars:
    component_probes: "{{ kube_node_probes }}"
  when: component_unhealthy | length > 0 and not ansible_check_mode

- name: Reconcile the tenants
  delegate_to: "{{ cluster_master }}"
  run_once: true
  block:
    - name: List the pod subnets of the nodes
      k8s_info:
        kind: Node
      register: tenants_nodes
      when: kube_tenants | length > 0 and kube_has_flannel

    - name: Work out the tenants' policies
      set_fact:
        tenants_policies: "{{ kube_tenants | kplay.cluster.tenant_policies(tenants_cluster) }}"

    # They are not part of the set, so that removing a tenant never deletes its workloads.
    - name: Create the tenants' namespaces
      k8s:
        definition: { apiVersion: v1, kind: Namespace, metadata: { name: "{{ item }}" } }
        field_manager: kplay-tenants
      loop: "{{ kube_tenants | list }}"
      register: tenants_namespaces

    # In check mode the API cannot validate objects of a namespace that does not exist yet.
    - name: Apply the tenants' policies and remove those of former tenants
      k8s_set:
        name: tenants
        state: "{{ 'present' if tenants_policies else 'absent' }}"
        definition: "{{ tenants_policies }}"
      when: not (ansible_check_mode and tenants_namespaces is changed)

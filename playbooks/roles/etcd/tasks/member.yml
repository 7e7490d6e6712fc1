# Runs the member with etcd_image and the current configuration. A restart waits for the quorum guard's permit.
- name: Reconcile the etcd member
  guard: etcd_quorum
  block:
    - name: Run the etcd member
      include_tasks: "{{ etcd_variant }}.yml"
      vars:
        etcd_cluster_state: existing

    - name: Wait until the etcd member is healthy
      command: "{{ etcdctl }} endpoint health"
      register: etcd_health
      until: etcd_health is succeeded
      retries: "{{ etcd_health_tries }}"
      delay: 1
      changed_when: false
      when: etcd_run is changed

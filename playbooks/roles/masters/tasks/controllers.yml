- name: Run the leader-elected controllers without a guard
  guard: none
  block:
    - name: Check the host's support for block volumes
      include_role:
        name: cluster
        tasks_from: modprobe
      when: kube_mounts_storage

    - name: Install kubectl
      include_tasks: kubectl.yml
      when: kube_upstream

    - name: Look for the CA for certificate signing requests
      import_tasks: csr-ca.yml

    - name: Run the controller manager
      include_role:
        name: component
      vars:
        component_name: kube-controller-manager
        component_image: "{{ kube_images['kube-controller-manager'] }}"
        component_reads: "{{ [kube_dir] + kube_storage_reads }}"
        component_command: "{{ lookup('template', 'controller-manager.j2').split() + kube_hardened.controller_flags + masters_port_sharing_flags }}"
        component_container_fields: "{{ kube_hardened.controller_manager }}"
        component_file_mode: "{{ kube_file_mode }}"

    - name: Run the scheduler
      include_role:
        name: component
      vars:
        component_name: kube-scheduler
        component_image: "{{ kube_images['kube-scheduler'] }}"
        component_reads: ["{{ kube_dir }}"]
        component_command: "{{ [kube_programs['kube-scheduler'], '--kubeconfig=' ~ kube_dir ~ '/scheduler.conf', '--leader-elect'] + kube_hardened.controller_flags + masters_port_sharing_flags }}"
        component_container_fields: "{{ kube_hardened.scheduler }}"
        component_file_mode: "{{ kube_file_mode }}"

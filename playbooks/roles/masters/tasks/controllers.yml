- name: those that take over from one another
  guard: none
  block:
    - name: know the volumes of storage
      include_role:
        name: cluster
        tasks_from: modprobe
      when: kube_storage

    - name: run the controller manager
      include_role:
        name: component
      vars:
        component_name: kube-controller-manager
        component_image: "{{ kube_image }}"
        component_reads: "{{ [kube_dir] + kube_storage_reads }}"
        component_command: "{{ lookup('template', 'controller-manager.j2').split() + masters_shares }}"

    - name: run the scheduler
      include_role:
        name: component
      vars:
        component_name: kube-scheduler
        component_image: "{{ kube_image }}"
        component_reads: ["{{ kube_dir }}"]
        component_command: "{{ ['kube-scheduler', '--kubeconfig=' ~ kube_dir ~ '/scheduler.conf', '--leader-elect'] + masters_shares }}"

# Nothing here stops or restarts a service that the cluster runs on.
- name: Prepare the operating system
  guard: none
  block:
    - name: Check the host settings
      assert:
        that:
          - host_disables_swap or host_swap == 'keep'
          - host_selinux in ['keep', 'permissive']
        fail_msg: host_swap must be off or keep, not "{{ host_swap }}", and host_selinux permissive or keep, not "{{ host_selinux }}"
        quiet: true

    - name: Prepare the host to run pods
      include_tasks: node.yml
      when: "'masters' in group_names or 'nodes' in group_names"

    - name: Set SELinux to permissive
      include_tasks: selinux.yml
      when: host_selinux == 'permissive'

    - name: Open the cluster's ports
      import_tasks: firewall.yml

# Recreates an etcd member, under the same name, after its disk or its host was lost.
#   kplay run etcd-replace.yaml -e member=h2        add -e force=true if the member is healthy
- name: Check the etcd cluster
  hosts: etcds
  any_errors_fatal: true
  vars:
    etcd_lost: "{{ member | default('') }}"
    etcd_forced: "{{ force | default(false) }}"
  tasks:
    - name: Check that the member to replace is specified
      assert:
        that: etcd_lost in groups['etcds']
        fail_msg: Specify the etcd member to replace with -e member=NAME, one of {{ groups['etcds'] | join(', ') }}.
      run_once: true

    - name: Check that the etcd member can be replaced
      include_role:
        name: etcd
        tasks_from: check-replace

    - name: Save an etcd snapshot before the first change
      include_role:
        name: etcd
        tasks_from: snapshot
      when: inventory_hostname == groups['etcds'] | difference([member]) | first

# Remove the member before adding its replacement: the quorum of three members is two, but that of four is three.
- name: Replace the etcd member
  hosts: "{{ member | default('etcds') }}"
  vars:
    etcd_source: "{{ groups['etcds'] | difference([member]) | first }}"
  tasks:
    - name: Remove the old etcd member
      include_role:
        name: etcd
        tasks_from: leave

    - name: Add the new etcd member
      include_role:
        name: etcd
        tasks_from: join

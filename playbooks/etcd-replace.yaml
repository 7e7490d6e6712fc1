# A member of etcd that lost its disk or its host is made anew, under its name.
#   kplay run etcd-replace.yaml -e member=h2        and -e force=true where it is healthy
- name: make sure that the member can be replaced
  hosts: etcds
  any_errors_fatal: true
  vars:
    etcd_lost: "{{ member | default('') }}"
    etcd_forced: "{{ force | default(false) }}"
  tasks:
    - name: refuse to guess
      assert:
        that: etcd_lost in groups['etcds']
        fail_msg: "which member? -e member=… names one of {{ groups['etcds'] | join(', ') }}"
      run_once: true

    - name: ask the cluster
      include_role:
        name: etcd
        tasks_from: check-replace

    - name: snapshot before anything is touched
      include_role:
        name: etcd
        tasks_from: snapshot
      when: inventory_hostname == groups['etcds'] | difference([member]) | first

# Removed before it is added: the quorum of three is two, but of four it would be three.
- name: replace the member
  hosts: "{{ member | default('etcds') }}"
  vars:
    etcd_source: "{{ groups['etcds'] | difference([member]) | first }}"
  tasks:
    - name: leave
      include_role:
        name: etcd
        tasks_from: leave

    - name: join
      include_role:
        name: etcd
        tasks_from: join

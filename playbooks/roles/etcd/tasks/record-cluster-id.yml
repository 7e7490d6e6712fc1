# On the controller: which cluster this inventory's is. Who takes it down later must mean this one.
- name: ask for the cluster's id
  include_tasks: membership.yml
  run_once: true
  vars:
    etcd_source: "{{ inventory_hostname }}"

# A note of the controller's own: nothing of the cluster changes.
- name: remember it on the controller
  delegate_to: localhost
  run_once: true
  become: false
  block:
    - name: make a folder that only its owner reads
      file:
        path: "{{ etcd_record | dirname }}"
        state: directory
        mode: '0700'
      changed_when: false

    - name: write it down
      copy:
        content: "{{ etcd_membership.cluster_id }}\n"
        dest: "{{ etcd_record }}"
        mode: '0644'
      changed_when: false

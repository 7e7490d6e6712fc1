# Records the cluster ID on the controller. teardown.yaml checks it before it removes the cluster.
- name: Get the etcd cluster ID
  include_tasks: membership.yml
  run_once: true
  vars:
    etcd_source: "{{ inventory_hostname }}"

# Not reported as a change, because the cluster does not change.
- name: Record the etcd cluster ID on the controller
  delegate_to: localhost
  run_once: true
  become: false
  block:
    - name: Create the PKI directory on the controller
      file:
        path: "{{ etcd_record | dirname }}"
        state: directory
        mode: '0700'
      changed_when: false

    - name: Write the etcd cluster ID file
      copy:
        content: "{{ etcd_membership.cluster_id }}\n"
        dest: "{{ etcd_record }}"
        mode: '0644'
      changed_when: false

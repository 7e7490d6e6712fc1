- name: Check the members
  import_tasks: checks.yml

# Pulled everywhere before anything is restarted: the gap of a member is a restart and not a pull.
- name: pull the image
  import_tasks: pull.yml
  vars:
    etcd_pulls_at_once: "{{ 1 if etcd_version_differs else 0 }}"

- name: found the cluster
  include_tasks: bootstrap.yml
  when: etcd_needs_bootstrap

- name: keep the member as it should be
  import_tasks: member.yml

- name: start it anew where it does not answer
  import_tasks: restart-unhealthy.yml

# Also where the run that founded the cluster was killed before it could.
- name: remember which cluster was founded
  include_tasks: record-cluster-id.yml
  when: etcd_record is not file and not ansible_check_mode

# Either can be had alone: include_role with tasks_from.
- name: Check that this controller has the cluster's CAs
  import_tasks: checks.yml

- name: keep the authorities
  import_tasks: authority.yml

- name: certificates of the host
  import_tasks: host.yml

# authority.yml and host.yml also work alone: use include_role with tasks_from.
- name: Check that this controller has the cluster's CAs
  import_tasks: checks.yml

- name: Create the CAs on the controller
  import_tasks: authority.yml

- name: Install the host's certificates and kubeconfigs
  import_tasks: host.yml

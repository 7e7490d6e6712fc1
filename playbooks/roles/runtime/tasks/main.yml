# Preflight checks the same, but not every runbook or tag includes it.
- name: Check that the host needs no migration
  include_tasks: check-migrated.yml
  when: kube_upstream and preflight_facts is not defined

# Before the first change: a source that cannot be reached stops the run here.
- name: Lock the artifacts
  include_role:
    name: artifacts
    tasks_from: lock
  when: kube_upstream

- name: keep it from being restarted for a library's sake
  import_tasks: needrestart.yml
  when: runtime_hold | bool

- name: Install the programs that containerd, the kubelet and the runbooks use
  include_role:
    name: host
    tasks_from: packages
  vars:
    host_programs: [curl, iptables, tar, gzip, mount, ip, pidof]
  when: kube_upstream

- name: Prepare the operating system
  include_role:
    name: host
  when: groups['masters'] | default([]) | length > 0 and group_names | intersect(['etcds', 'masters', 'nodes']) | length > 0

- name: Run containerd from its release files
  include_tasks: release.yml
  when: kube_upstream

- name: run Docker
  import_tasks: docker.yml
  when: runtime_has_docker

- name: keep it from being restarted by its own upgrade
  import_tasks: hold-packages.yml
  when: runtime_hold | bool

# A host that joins pulls from it before platform.yaml comes by.
- name: trust the platform's registry
  include_role:
    name: registry
    tasks_from: trust
  when: "'registry' in platform_parts | default([]) and registry_address != ''"

# Members of etcd that are no nodes need no more than that.
- name: run containerd for a kubelet
  import_tasks: containerd.yml
  when: runtime_is_node and not kube_upstream

- name: pull while other things are done
  import_tasks: prefetch-images.yml
  when: runtime_is_node and not kube_upstream

# On a host that is being migrated, the mark is the last step.
- name: Mark the host as having kube_defaults 2
  import_tasks: mark-defaults.yml
  when: kube_upstream and not preflight_migrates | default(false)

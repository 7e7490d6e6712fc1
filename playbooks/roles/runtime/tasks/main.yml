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

- name: Keep needrestart from restarting the cluster's services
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

- name: Install and run Docker
  import_tasks: docker.yml
  when: runtime_has_docker

- name: Hold the container runtime's packages
  import_tasks: hold-packages.yml
  when: runtime_hold | bool

# A joining host pulls from this registry before platform.yaml has run on it.
- name: Trust the platform's registry
  include_role:
    name: registry
    tasks_from: trust
  when: "'registry' in platform_parts | default([]) and registry_address != ''"

# A host that runs only etcd needs nothing more.
- name: Configure containerd for the kubelet
  import_tasks: containerd.yml
  when: runtime_is_node and not kube_upstream

- name: Prefetch the host's images
  import_tasks: prefetch-images.yml
  when: runtime_is_node and not kube_upstream

# On a host that is being migrated, the marker is written as the last step.
- name: Mark the host as having kube_defaults 2
  import_tasks: mark-defaults.yml
  when: kube_upstream and not preflight_migrates | default(false)

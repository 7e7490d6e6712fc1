- name: keep it from being restarted for a library's sake
  import_tasks: needrestart.yml
  when: runtime_hold | bool

- name: run Docker
  import_tasks: docker.yml

- name: keep it from being restarted by its own upgrade
  import_tasks: held.yml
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
  when: inventory_hostname in groups['masters'] | default([]) + groups['nodes'] | default([])

- name: pull while other things are done
  import_tasks: images.yml
  when: inventory_hostname in groups['masters'] | default([]) + groups['nodes'] | default([])

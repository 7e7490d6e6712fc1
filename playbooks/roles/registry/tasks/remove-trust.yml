# Deletes the files that trust.yml has written, except those in registry_trust.
- name: List the host's trust files for the registry
  shell: |
    grep -ls '^# Written by kplay for its registry' /etc/containerd/certs.d/*/hosts.toml
    for file in /etc/docker/certs.d/*/kplay-registry.crt; do [ ! -e "$file" ] || echo "$file"; done
  register: registry_trusted
  changed_when: false
  check_mode: false

- name: Delete the obsolete trust files for the registry
  shell: rm {{ item | quote }} && rmdir --ignore-fail-on-non-empty {{ item | dirname | quote }}
  args:
    removes: "{{ item }}"
  loop: "{{ registry_trusted.stdout_lines | difference(registry_trust) }}"

- name: Restore direct pulls of the cluster's images
  include_role:
    name: runtime
    tasks_from: registry
  when: >-
    registry_of_cluster != registry_endpoint and '/etc/containerd/certs.d/' ~ registry_of_cluster ~ '/hosts.toml'
    in registry_trusted.stdout_lines | difference(registry_trust)

# Of the files that trust.yml has ever written, only registry_trust stay.
- name: see what the host knows of the registry
  shell: |
    grep -ls '^# Written by kplay for its registry' /etc/containerd/certs.d/*/hosts.toml
    for file in /etc/docker/certs.d/*/kplay-registry.crt; do [ ! -e "$file" ] || echo "$file"; done
  register: registry_trusted
  changed_when: false
  check_mode: false

- name: forget it
  shell: rm {{ item | quote }} && rmdir --ignore-fail-on-non-empty {{ item | dirname | quote }}
  args:
    removes: "{{ item }}"
  loop: "{{ registry_trusted.stdout_lines | difference(registry_trust) }}"

- name: pull the cluster's own images without a mirror again
  include_role:
    name: runtime
    tasks_from: registry
  when: registry != registry_endpoint and '/etc/containerd/certs.d/' ~ registry ~ '/hosts.toml' in registry_trusted.stdout_lines | difference(registry_trust)

- name: make a folder for what containerd knows of the registry
  file:
    path: /etc/containerd/certs.d/{{ runtime_registry_host }}
    state: directory
    mode: '0755'

- name: let containerd pull from the registry
  copy:
    dest: /etc/containerd/certs.d/{{ runtime_registry_host }}/hosts.toml
    content: |
      [host."{{ runtime_registry_scheme }}://{{ runtime_registry_host }}"]
        capabilities = ["pull", "resolve"]
    mode: '0644'
    # Of the platform's registry, and of those that it mirrors, role registry has more to say.
    force: "{{ not runtime_has_platform or registry not in [registry_endpoint] + registry_mirrors | default({}) | list }}"

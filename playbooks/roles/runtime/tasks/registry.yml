- name: Create containerd's directory for the registry
  file:
    path: /etc/containerd/certs.d/{{ runtime_registry_host }}
    state: directory
    mode: '0755'

- name: Write containerd's hosts.toml for the registry
  copy:
    dest: /etc/containerd/certs.d/{{ runtime_registry_host }}/hosts.toml
    content: |
      [host."{{ runtime_registry_scheme }}://{{ runtime_registry_host }}"]
        capabilities = ["pull", "resolve"]
    mode: '0644'
    # The role registry manages this file for the platform's registry and for the registries that it mirrors.
    force: "{{ not runtime_has_platform or registry not in [registry_endpoint] + registry_mirrors | default({}) | list }}"

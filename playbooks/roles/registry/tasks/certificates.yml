- name: Set up the platform CA
  include_role:
    name: platform
    tasks_from: ca

# Registry hosts authenticate each other with this certificate, even if clients see the one from registry_tls.
- name: Install the registry's platform certificate
  when: (platform_ca ~ '.crt') is file
  block:
    - name: Issue the registry's certificate
      certificate:
        path: "{{ registry_dir }}/own.crt"
        key_path: "{{ registry_dir }}/own.key"
        common_name: kplay-registry
        subject_alt_names: "{{ ['kplay-registry', registry_name, registry_address, node_address] | unique }}"
        ca_cert: "{{ platform_ca }}.crt"
        ca_key: "{{ platform_ca }}.key"
        foreign: refuse

    - name: Install the platform CA for connections between registries
      copy:
        src: "{{ platform_ca }}.crt"
        dest: "{{ registry_dir }}/ca.crt"
        mode: '0644'

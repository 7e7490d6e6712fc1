- name: have an authority
  include_role:
    name: platform
    tasks_from: ca

# Registries know each other by it, whichever one clients see.
- name: have a certificate of the platform
  when: (platform_ca ~ '.crt') is file
  block:
    - name: certificate of the registry
      certificate:
        path: "{{ registry_dir }}/own.crt"
        key_path: "{{ registry_dir }}/own.key"
        common_name: kplay-registry
        subject_alt_names: "{{ ['kplay-registry', registry_name, registry_address, node_address] | unique }}"
        ca_cert: "{{ platform_ca }}.crt"
        ca_key: "{{ platform_ca }}.key"
        foreign: refuse

    - name: know who signs for the other registries
      copy:
        src: "{{ platform_ca }}.crt"
        dest: "{{ registry_dir }}/ca.crt"
        mode: '0644'

- name: Run {{ component_name }}
  include_role:
    name: component
  vars:
    component_pattern: "{{ registry_server_pattern if component_name == 'kplay-registry' else registry_pattern }}"
    component_unpacked: "{{ registry_unpacked }}"
    component_force_restart: "{{ 'works ' ~ component_name not in registry_facts or registry_force_restart | default(false) }}"
    component_as_root: true

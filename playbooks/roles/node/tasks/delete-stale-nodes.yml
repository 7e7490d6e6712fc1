# Nodes that the inventory does not know, and that are not ready.
- name: ask the API who is a Node
  k8s_info:
    kind: Node
  register: node_all

- name: delete who is gone
  k8s:
    state: absent
    kind: Node
    name: "{{ item }}"
  loop: "{{ node_gone }}"
  vars:
    node_gone: >-
      {%- set gone = [] -%}
      {%- for node in node_all.resources if node.metadata.name not in groups['all'] | map('extract', hostvars, 'node_name') | select('defined') | list + groups['all']
            and 'True' not in node.status.conditions | selectattr('type', 'eq', 'Ready') | map(attribute='status') -%}
      {%- set _ = gone.append(node.metadata.name) -%}
      {%- endfor -%}
      {{ gone }}

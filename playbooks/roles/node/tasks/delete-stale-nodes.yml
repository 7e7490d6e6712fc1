# Deletes the Nodes that are not in the inventory and not Ready.
- name: List the Nodes
  k8s_info:
    kind: Node
  register: node_all

- name: Delete the Nodes that are neither in the inventory nor Ready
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

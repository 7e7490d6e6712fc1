# A collector on each node → Kafka → an indexer → OpenSearch. docs/guides/platform/logs.md
- name: logs
  hosts: all
  gather_facts: false
  tasks:
    - name: leave the cluster as it is
      guard: none
      when: inventory_hostname in groups['masters'] | default([]) + groups['nodes'] | default([])
      block:
        - name: keep logs
          include_role:
            name: logs
          when: "'logs' in platform_parts | default([])"

        - name: keep no logs
          include_role:
            name: logs
            tasks_from: absent
          when: "'logs' in (remove | default('')).split(',')"

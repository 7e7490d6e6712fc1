# Ships logs from a collector on each node through Kafka and an indexer to OpenSearch. See docs/guides/platform/logs.md.
- name: Configure logging
  hosts: all
  gather_facts: false
  tasks:
    - name: Configure logging on the cluster's nodes
      guard: none
      when: inventory_hostname in groups['masters'] | default([]) + groups['nodes'] | default([])
      block:
        - name: Install the logging stack
          include_role:
            name: logs
          when: "'logs' in platform_parts | default([])"

        - name: Remove the logging stack
          include_role:
            name: logs
            tasks_from: absent
          when: "'logs' in (remove | default('')).split(',')"

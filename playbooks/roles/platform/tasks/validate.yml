- name: Validate platform_parts and the components to remove
  assert:
    that: platform_problems == []
    fail_msg: "{{ platform_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    platform_problems: >-
      {{ {'platform_parts': platform_parts} | kplay.cluster.platform_problems({'removed': platform_removed_parts}) }}
  run_once: true

- name: Check that the application is declared
  assert:
    that: app | default('') in apps
    fail_msg: "Pass -e app=NAME with one of the inventory's apps: {{ apps | join(', ') or 'none are declared' }}. Nothing was changed"
    quiet: true
  run_once: true

- name: Validate the application's settings
  assert:
    that: app_problems == []
    fail_msg: "{{ app_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    app_problems: >-
      {{ {
      'name': app,
      'version': version | default(none),
      'keys': app_resolved | list,
      'known_keys': app_defaults | list,
      'source': app_resolved.source,
      'stack': app_resolved.stack,
      'has_stack_image': 'image' in app_stack,
      'manifest_sources': app_manifest_sources,
      } | kplay.cluster.application_problems }}
  run_once: true

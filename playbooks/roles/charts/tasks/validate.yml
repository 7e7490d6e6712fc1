- name: Validate platform_charts
  assert:
    that: charts_problems == []
    fail_msg: "{{ charts_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    charts_problems: "{{ {'platform_charts': platform_charts} | kplay.cluster.setting_problems }}"
  run_once: true
  any_errors_fatal: true

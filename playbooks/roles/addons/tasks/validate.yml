- name: Validate the add-ons and their versions
  assert:
    that: addons_problems == []
    fail_msg: "{{ addons_problems | join('. ') }}. Nothing was changed"
    quiet: true
  vars:
    addons_problems: >-
      {{ {'addons': addons_enabled} | kplay.cluster.addon_problems({
      'kube_version': kube_version | default(''),
      'versions': {'metrics-server': addons_metrics_server_version, 'node-problem-detector': addons_problem_detector_version},
      'minimums': addons_need,
      'dashboard_image': addons_dashboard_image,
      }) }}
  run_once: true

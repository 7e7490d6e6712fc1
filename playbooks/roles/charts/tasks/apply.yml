- name: Apply the release {{ charts_step.namespace }}/{{ charts_step.name }}
  helm_apply:
    command: "{{ charts_step.command }}"
    release: "{{ platform_charts[charts_step.index] }}"
    archive: "{{ charts_downloaded.archives[charts_step.index] }}"
    helm: "{{ artifacts_helm.path }}/helm"
    timeout: "{{ platform_timeout | int }}"

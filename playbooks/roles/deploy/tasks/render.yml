# Collects the inputs of objects.yaml.j2. The rendered objects may contain Secrets.
- name: Read the current replica counts
  k8s_info:
    api_version: apps/v1
    kind: Deployment
    namespace: "{{ app_namespace }}"
    label_selectors: ["app.kubernetes.io/name={{ app }}"]
  register: deploy_running
  when: app_resolved.autoscale | length > 0

- name: Render the objects with Kustomize or Helm
  command:
    argv: "{{ deploy_kustomize + [deploy_path] if app_resolved.kustomize else deploy_helm + deploy_template }}"
    stdin: >-
      {{ {'image': {'repository': app_resolved.repository, 'tag': deploy_version}} | combine(app_resolved.chart_values, recursive=true)
      | to_json }}
  vars:
    deploy_template:
      - template
      - "{{ app }}"
      - "{{ deploy_path }}"
      - "--namespace={{ app_namespace }}"
      - "--kube-version={{ kube_version }}"
      - --values=-
      - --include-crds
      - --skip-tests
  delegate_to: localhost
  become: false
  register: deploy_rendered
  changed_when: false
  failed_when: false
  check_mode: false
  no_log: true
  when: app_resolved.kustomize != '' or app_resolved.chart != ''

- name: Fail if Kustomize or Helm failed
  fail:
    msg: "Cannot render {{ deploy_path }}: {{ deploy_rendered.stderr or deploy_rendered.msg }}"
  when: deploy_rendered.rc | default(0) != 0

- name: Validate the rendered objects
  assert:
    that: deploy_manifest_problems == []
    fail_msg: "Cannot deploy {{ deploy_path }}. {{ deploy_manifest_problems | join('. ') }}. Nothing was deployed"
    quiet: true
  vars:
    deploy_manifest_problems: >-
      {{ {'objects': deploy_objects | string, 'image': deploy_image} | kplay.cluster.manifest_problems }}
  when: app_manifest_sources | length > 0

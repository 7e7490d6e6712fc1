app_defaults:
  # Build.
  repository: "{{ app_registry }}/apps/{{ app }}"
  stack: ''
  source: built-in
  test: ''
  # Workload. Ignored if manifests, kustomize or chart provides the objects.
  port: 8080
  health: /
  replicas: 2
  autoscale: {}
  nodes: {}
  resources: { requests: { cpu: 50m, memory: 64Mi } }
  env: {}
  secrets: {}
  volume: {}
  manifests: ''
  kustomize: ''
  chart: ''
  chart_values: {}
  # Routing and rollout.
  host: >-
    {{ app ~ '-' ~ app_namespace ~ '.' ~ ingress_domain if 'ingress' in platform_parts and not ingress_controller | default('') else '' }}
  strategy: rolling
  prepull: true
  gate: ''
  gate_tasks: ''
  soak: 10
app_resolved: "{{ app_defaults | combine(apps[app] | default({}, true), apps_here[app] | default({}, true), recursive=true) }}"
app_stack: "{{ {'dir': '/app', 'build': '', 'test': '', 'command': []} | combine(app_stacks[app_resolved.stack] | default({})) }}"
# Which of manifests, kustomize and chart are set.
app_manifest_sources: >-
  {{ app_resolved | dict2items | selectattr('key', 'in', ['manifests', 'kustomize', 'chart']) | selectattr('value') | map(attribute='key')
  | list }}

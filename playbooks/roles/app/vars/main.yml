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
  host: "{{ app ~ '-' ~ app_namespace ~ '.' ~ ingress_domain if 'ingress' in platform_parts and not ingress_controller | default('') else '' }}"
  strategy: rolling
  prepull: true
  gate: ''
  gate_tasks: ''
  soak: 10
app_resolved: "{{ app_defaults | combine(apps[app] | default({}, true), apps_here[app] | default({}, true), recursive=true) }}"
app_stack: "{{ {'dir': '/app', 'build': '', 'test': '', 'command': []} | combine(app_stacks[app_resolved.stack] | default({})) }}"
# Which of manifests, kustomize and chart are set.
app_manifest_sources: "{{ app_resolved | dict2items | selectattr('key', 'in', ['manifests', 'kustomize', 'chart']) | selectattr('value') | map(attribute='key') | list }}"
app_refusal: >-
  {%- if app | default('') not in apps -%} which application? -e app= one of those that the inventory has in apps: {{ apps | join(', ') or 'none' }}
  {%- elif app is not match('[a-z]([-a-z0-9]*[a-z0-9])?$') -%} an application's name has lower-case letters, digits and -, and begins with a letter
  {%- elif app_resolved | reject('in', app_defaults) | list -%}
  {{ app }} says {{ app_resolved | reject('in', app_defaults) | join(', ') }}, and can say {{ app_defaults | join(', ') }}
  {%- elif version is defined and version | string is not match('[A-Za-z0-9_][-.A-Za-z0-9_]{0,127}$') -%} a version is an image's tag: letters, digits, _, . and -
  {%- elif app_resolved.source not in ['built-in', 'mounted'] -%} source is built-in or mounted
  {%- elif (app_resolved.stack or app_resolved.source == 'mounted') and 'image' not in app_stack -%} {{ app }} needs a stack that has an image in app_stacks
  {%- elif app_manifest_sources | length > 1 -%} {{ app }} cannot have both {{ app_manifest_sources | join(' and ') }}
  {%- endif -%}

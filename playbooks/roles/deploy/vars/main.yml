deploy_refusal: >-
  {%- if state not in ['present', 'absent'] -%} state is present or absent
  {%- elif app_namespace is not match('[a-z0-9]([-a-z0-9]*[a-z0-9])?$') -%} {{ app_namespace }} is no name for a namespace: say app_namespace in the inventory
  {%- elif deploy_set | length > 57 -%} the names of application and namespace may have 56 characters together
  {%- elif state == 'absent' -%}
  {%- elif version is not defined -%} which version? -e version= a tag of {{ app_said.repository }}, or previous
  {%- elif weight | string is not match('(100|[1-9]?[0-9])$') -%} weight is a whole number from 0 to 100
  {%- elif app_said.strategy not in ['rolling', 'blue-green'] -%} strategy is rolling or blue-green
  {%- elif app_said.autoscale and not 0 < app_said.autoscale.min | default(0) | int <= app_said.autoscale.max | default(0) | int -%}
  autoscale needs min and max, such as {min: 2, max: 10, cpu: 70}
  {%- elif app_said.volume and app_said.volume | list is not superset(['path', 'size']) -%} volume needs path and size, such as {path: /data, size: 1Gi}
  {%- elif app_own and (app_said.strategy != 'rolling' or deploy_is_canary) -%} objects of {{ app_own[0] }} are there once, so they can only roll
  {%- elif app_own and app_said.gate -%} gate asks kplay's own Service: with {{ app_own[0] }} it takes gate_tasks
  {%- elif app_own and deploy_path is not exists -%} there is no {{ deploy_path }}
  {%- elif deploy_is_canary and not app_said.host -%} a weight needs the ingress, and a host
  {%- endif -%}

# An application is three sets of objects: its front (Services, site, volume), and the copies of a version on each of two sides.
deploy_set: "{{ app_namespace }}.{{ app }}"
deploy_path: "{{ [inventory_dir, app_said[app_own[0]]] | path_join }}"
deploy_is_canary: "{{ weight | int < 100 }}"

# What the cluster has on record: the side that is `live`, and its `version`; the one `before` it; what runs `beside` it, with which `weight`.
deploy_was: "{{ deploy_records | selectattr('version', 'defined') | first | default({'live': 'blue', 'version': '', 'before': '', 'beside': '', 'weight': '0'}) }}"
deploy_records: "{{ deploy_record.resources | map(attribute='data') | list }}"
# Another run has its turn, or was killed in it.
deploy_is_unfinished: "{{ deploy_records | selectattr('turn', 'defined') | list | length > 0 }}"
deploy_idle: "{{ 'green' if deploy_was.live == 'blue' else 'blue' }}"
# What is still on trial is taken back before the version that has passed.
deploy_has_trial: "{{ deploy_is_unfinished or deploy_was.weight != '0' or deploy_was.beside not in ['', deploy_was.before] }}"
deploy_version: "{{ version | string if version != 'previous' else deploy_was.version if deploy_has_trial else deploy_was.before }}"
deploy_image: "{{ app_said.repository }}:{{ deploy_version }}"
deploy_is_in_place: >-
  {{ deploy_was.version in ['', deploy_version] or app_said.strategy == 'rolling' and not deploy_is_canary and deploy_version != deploy_was.beside }}
deploy_side: "{{ deploy_was.live if deploy_is_in_place else deploy_idle }}"
deploy_before: "{{ deploy_was.before if deploy_version == deploy_was.version else deploy_was.version }}"
# Blue-green keeps the version of before running, for the way back.
deploy_keeps_before: "{{ app_said.strategy == 'blue-green' and (not deploy_is_in_place or deploy_was.beside == deploy_before and not deploy_is_unfinished) }}"
deploy_will: >-
  {{ deploy_was | combine({'beside': deploy_version, 'weight': weight | string} if deploy_is_canary else
  {'live': deploy_side, 'version': deploy_version, 'before': deploy_before, 'beside': deploy_before if deploy_keeps_before else '', 'weight': '0'}) }}

# An autoscaler's number stands, and a new side begins with that of the live one: it gets the same load.
deploy_copies: "{{ dict(deploy_running.resources | map(attribute='metadata.name') | zip(deploy_running.resources | map(attribute='spec.replicas'))) }}"
deploy_replicas: >-
  {{ ([app_said.autoscale.min | int, deploy_copies[app ~ '-' ~ deploy_was.live] | default(0), app_said.autoscale.max | int] | sort)[1]
  if app_said.autoscale else app_said.replicas }}
# For gate_tasks, too: where hosts of the cluster reach the new version, and nothing else.
deploy_url: http://{{ deploy_service.resources[0].spec.clusterIP }}
deploy_objects: "{{ lookup('template', 'objects.yaml.j2') }}"
# The objects with which the live side last worked.
deploy_worked: "{{ deploy_kept.resources[0].data[deploy_was.live] | default('') | b64decode }}"
deploy_is_new: "{{ deploy_applied is changed or deploy_will != deploy_was or deploy_is_unfinished }}"
deploy_has_site: "{{ not app_own and app_said.host != '' }}"

# An application is three sets of objects: the shared ones (Services, HTTPProxy, volume), and a workload on each side, blue and green.
deploy_set: "{{ app_namespace }}.{{ app }}"
deploy_path: "{{ [inventory_dir, app_resolved[app_manifest_sources[0]]] | path_join }}"
deploy_is_canary: "{{ weight | int < 100 }}"

# The deployment record: the `live` side and its `version`, the version `before` it, and the version running `beside` it with its `weight`.
deploy_current: >-
  {{ deploy_records | selectattr('version', 'defined') | first
  | default({'live': 'blue', 'version': '', 'before': '', 'beside': '', 'weight': '0'}) }}
deploy_records: "{{ deploy_record.resources | map(attribute='data') | list }}"
# Another run holds the lock, or was interrupted while it held the lock.
deploy_is_unfinished: "{{ deploy_records | selectattr('turn', 'defined') | list | length > 0 }}"
deploy_idle_side: "{{ 'green' if deploy_current.live == 'blue' else 'blue' }}"
# version=previous first undoes a canary or an unfinished rollout, and only otherwise the last successful version.
deploy_has_unconfirmed: >-
  {{ deploy_is_unfinished or deploy_current.weight != '0' or deploy_current.beside not in ['', deploy_current.before] }}
deploy_version: >-
  {{ version | string if version != 'previous' else deploy_current.version if deploy_has_unconfirmed else deploy_current.before }}
deploy_image: "{{ app_resolved.repository }}:{{ deploy_version }}"
deploy_is_in_place: >-
  {{ deploy_current.version in ['', deploy_version] or app_resolved.strategy == 'rolling' and not deploy_is_canary
  and deploy_version != deploy_current.beside }}
deploy_side: "{{ deploy_current.live if deploy_is_in_place else deploy_idle_side }}"
deploy_previous_version: "{{ deploy_current.before if deploy_version == deploy_current.version else deploy_current.version }}"
# Blue-green keeps the previous version running, for a fast rollback.
deploy_keeps_previous: >-
  {{ app_resolved.strategy == 'blue-green' and (not deploy_is_in_place or deploy_current.beside == deploy_previous_version
  and not deploy_is_unfinished) }}
deploy_target: >-
  {{ deploy_current | combine({'beside': deploy_version, 'weight': weight | string} if deploy_is_canary else
  {'live': deploy_side, 'version': deploy_version, 'before': deploy_previous_version,
  'beside': deploy_previous_version if deploy_keeps_previous else '', 'weight': '0'}) }}

# Keeps the autoscaler's replica count. A new side starts with the count of the live side, because it gets the same load.
deploy_running_replicas: >-
  {{ dict(deploy_running.resources | map(attribute='metadata.name') | zip(deploy_running.resources | map(attribute='spec.replicas'))) }}
deploy_replicas: >-
  {{ ([app_resolved.autoscale.min | int, deploy_running_replicas[app ~ '-' ~ deploy_current.live] | default(0),
  app_resolved.autoscale.max | int] | sort)[1] if app_resolved.autoscale else app_resolved.replicas }}
# Where cluster hosts reach only the new version. Documented for gate_tasks.
deploy_url: http://{{ deploy_service.resources[0].spec.clusterIP }}
deploy_objects: "{{ lookup('template', 'objects.yaml.j2') }}"
# The last working objects of the live side.
deploy_last_good_objects: "{{ deploy_last_good_secret.resources[0].data[deploy_current.live] | default('') | b64decode }}"
deploy_is_new: "{{ deploy_applied is changed or deploy_target != deploy_current or deploy_is_unfinished }}"
deploy_has_proxy: "{{ not app_manifest_sources and app_resolved.host != '' }}"

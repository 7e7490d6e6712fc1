- name: Read the deployment record
  k8s_info:
    kind: ConfigMap
    namespace: "{{ app_namespace }}"
    label_selectors: ["kplay.dev/record={{ app }}"]
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: deploy_record

- name: Check that a previous version exists
  assert:
    that: deploy_version != ''
    fail_msg: "Cannot roll back: {{ app }} has no previous version in {{ app_namespace }}. Pass -e version=TAG. Nothing was changed"
    quiet: true
  run_once: true

- name: Check that a stable version runs beside the canary
  assert:
    that: not deploy_is_canary or not deploy_is_in_place
    fail_msg: >-
      Cannot deploy {{ deploy_version }} as a canary: no other version runs in {{ app_namespace }} to take the remaining requests. Run
      again without -e weight. Nothing was changed
    quiet: true
  run_once: true

- name: List the HTTPProxies
  k8s_info:
    api_version: projectcontour.io/v1
    kind: HTTPProxy
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: deploy_proxies
  when: deploy_has_proxy

# If two HTTPProxies have the same host name, Contour serves neither.
- name: Check that the application's host name is unused
  assert:
    that: deploy_host_conflicts == ''
    fail_msg: >-
      The host name {{ app_resolved.host }} is already used by{{ deploy_host_conflicts }}. Set another `host` for {{ app }}. Nothing was
      changed
    quiet: true
  vars:
    deploy_host_conflicts: >-
      {% set host = app_resolved.host | lower %}{% for site in deploy_proxies.resources
      if site.spec.virtualhost.fqdn | default('') | lower == host and
      [site.metadata.namespace, site.metadata.name] != [app_namespace, app] %}
      {{ site.metadata.namespace }}/{{ site.metadata.name }}{% endfor %}
  run_once: true
  when: deploy_has_proxy

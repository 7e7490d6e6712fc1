- name: see what is on record
  k8s_info:
    kind: ConfigMap
    namespace: "{{ app_namespace }}"
    label_selectors: ["kplay.dev/record={{ app }}"]
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: deploy_record

- name: refuse a way back that there is not
  assert:
    that: deploy_version != ''
    fail_msg: "{{ app }} had no version before this one in {{ app_namespace }}. Nothing was changed"
    quiet: true
  run_once: true

- name: refuse a canary beside nothing
  assert:
    that: not deploy_is_canary or not deploy_is_in_place
    fail_msg: "no other version than {{ deploy_version }} runs in {{ app_namespace }} to take the rest: leave out weight. Nothing was changed"
    quiet: true
  run_once: true

- name: see which sites there are
  k8s_info:
    api_version: projectcontour.io/v1
    kind: HTTPProxy
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: deploy_proxies
  when: deploy_has_proxy

# Of two that want the same name, Contour serves neither.
- name: refuse the name of another site
  assert:
    that: deploy_host_conflicts == ''
    fail_msg: "{{ app_resolved.host }} is the name of{{ deploy_host_conflicts }}: give {{ app }} another host. Nothing was changed"
    quiet: true
  vars:
    deploy_host_conflicts: >-
      {% set host = app_resolved.host | lower %}{% for site in deploy_proxies.resources if site.spec.virtualhost.fqdn | default('') | lower == host and
      [site.metadata.namespace, site.metadata.name] != [app_namespace, app] %} {{ site.metadata.namespace }}/{{ site.metadata.name }}{% endfor %}
  run_once: true
  when: deploy_has_proxy

- name: ask for what was deployed
  k8s_info:
    kind: ConfigMap
    label_selectors: [kplay.dev/record]
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: status_apps

- name: ask for its pods
  k8s_info:
    kind: Pod
    namespace: "{{ item }}"
    field_selectors: [status.phase!=Succeeded, status.phase!=Failed]
  loop: "{{ status_apps.resources | map(attribute='metadata.namespace') | unique }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: status_pods

- name: status
  debug:
    msg: "{{ lookup('template', 'apps.j2').splitlines() | map('regex_replace', ' +$', '') | list }}"
  run_once: true

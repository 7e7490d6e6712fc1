- name: List the deployment records
  k8s_info:
    kind: ConfigMap
    label_selectors: [kplay.dev/record]
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: status_apps

- name: List the pods of the deployed applications
  k8s_info:
    kind: Pod
    namespace: "{{ item }}"
    field_selectors: [status.phase!=Succeeded, status.phase!=Failed]
  loop: "{{ status_apps.resources | map(attribute='metadata.namespace') | unique }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: status_pods

- name: Summarize the applications
  cluster_apps:
    records: "{{ status_apps.resources }}"
    pods: "{{ status_pods.results | map(attribute='resources') | flatten }}"
  register: status_report
  run_once: true

- name: Print the status
  debug:
    msg: "{{ status_report.lines }}"
  run_once: true

# Pods read the CA bundle only at startup, so every workload is restarted according to its own update strategy.
- name: Find an API server that is ready
  include_role:
    name: cluster
    tasks_from: api

- name: Wait until kube-root-ca.crt contains both CAs
  k8s_info:
    kind: ConfigMap
    name: kube-root-ca.crt
    namespace: kube-system
  register: pki_root_ca_configmap
  until: (pki_root_ca_configmap.resources | first | default({'data':{}})).data['ca.crt'] | default('') | trim == lookup('file', pki_trusted ~ '/ca.crt') | trim
  retries: 120
  delay: 1
  delegate_to: "{{ cluster_master }}"
  run_once: true

- name: List the Deployments, DaemonSets and StatefulSets
  k8s_info:
    api_version: apps/v1
    kind: "{{ item }}"
  loop: [Deployment, DaemonSet, StatefulSet]
  register: pki_workloads
  delegate_to: "{{ cluster_master }}"
  run_once: true

- name: Restart the workloads with a rolling update
  k8s:
    definition:
      apiVersion: apps/v1
      kind: "{{ item.kind }}"
      metadata: { name: "{{ item.metadata.name }}", namespace: "{{ item.metadata.namespace }}" }
      spec: { template: { metadata: { annotations: { kplay.dev/restarted: "{{ now(utc=true, fmt='%Y-%m-%dT%H:%M:%SZ') }}" } } } }
    field_manager: kplay-renew
    wait: true
    wait_timeout: 600
  loop: "{{ pki_running | difference(pki_on_delete_workloads) }}"
  loop_control:
    label: "{{ item.kind }} {{ item.metadata.namespace }}/{{ item.metadata.name }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true

# kplay's own DaemonSets are left out: they are restarted host by host, as in every deployment mode.
- name: Report the OnDelete workloads that need a manual restart
  debug:
    msg: >-
      These workloads have the update strategy OnDelete: {{ pki_manual_restarts | join(', ') }}. Delete their pods one at a time, or they
      will not trust the new CAs.
  when: pki_manual_restarts | length > 0
  run_once: true

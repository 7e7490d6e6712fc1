# What runs in pods reads at its start whom it trusts. So all of it is started anew, a few pods at a time, as its own strategy says.
- name: find the API
  include_role:
    name: cluster
    tasks_from: api

- name: wait until new pods are told to trust both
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

- name: see what runs
  k8s_info:
    api_version: apps/v1
    kind: "{{ item }}"
  loop: [Deployment, DaemonSet, StatefulSet]
  register: pki_workloads
  delegate_to: "{{ cluster_master }}"
  run_once: true

- name: start it anew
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

# kplay's own are started anew host by host, as components are in every pattern.
- name: name what replaces a pod only when somebody deletes it
  debug:
    msg: "{{ pki_manual_restarts | join(', ') }}: delete its pods one by one, or they will not trust the new authorities"
  when: pki_manual_restarts | length > 0
  run_once: true

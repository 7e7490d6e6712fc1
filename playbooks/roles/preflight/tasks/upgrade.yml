# Checks for problems that would stop an upgrade halfway. Changes nothing.
- name: Find an API server that is ready
  include_role:
    name: cluster
    tasks_from: api

- name: Check the hosts against the new versions
  vars:
    preflight_upgrades: true
  block:
    - name: Inspect the hosts
      import_tasks: inspect.yml

    - name: Report the preflight problems
      import_tasks: report.yml

- name: Find the host's certificates
  find:
    paths: "{{ kube_pki }}"
    patterns: '*.crt'
    recurse: true
  register: preflight_certificates
  check_mode: false

- name: Read the expiry dates of the certificates
  certificate_info:
    paths: "{{ preflight_certificates.files | map(attribute='path') | list }}"
  register: preflight_certificate
  check_mode: false
  when: preflight_certificates.files | length > 0

- name: Check that no certificate expires soon
  assert:
    that: preflight_expiring | length == 0
    fail_msg: >-
      Certificates on {{ inventory_hostname }} expire within {{ preflight_min_days }} days: {{ preflight_expiring | join(', ') }}. Run
      `kplay run renew.yaml` first.
  vars:
    preflight_expiring: >-
      {{ (preflight_certificate.certificates | default([])) | selectattr('days_left', 'lt', preflight_min_days) | map(attribute='path') | map('basename') | list }}

# Each API server counts the requests for deprecated APIs since its start:
# https://kubernetes.io/docs/reference/using-api/deprecation-guide/
- name: Get the API server's requests for deprecated APIs
  guard: none
  shell: >-
    curl -sk --noproxy '*' -m 20 --cert {{ kube_pki }}/apiserver-kubelet-client.crt --key {{ kube_pki }}/apiserver-kubelet-client.key https://127.0.0.1:{{ kube_api_port }}/metrics |
    sed -n 's/^apiserver_requested_deprecated_apis{\(.*\)} [1-9].*/\1/p'
  register: preflight_requested
  changed_when: false
  check_mode: false
  when: inventory_hostname in groups['masters']

- name: Check that no client uses an API that the upgrade removes
  assert:
    that: preflight_removed_apis == 'accept' or preflight_removed_in_use | length == 0
    fail_msg: >-
      Kubernetes {{ kube_version }} removes {{ preflight_removed_in_use | join(', ') }}, which a client has requested from the API server
      on {{ inventory_hostname }} since that server started. Find the client (audit log, managedFields) and update it first. To upgrade
      anyway, add -e preflight_removed_apis=accept. Nothing was changed.
  vars:
    preflight_removed_in_use: "{{ preflight_requested.stdout_lines | kplay.cluster.removed_apis(kube_version) }}"
  when: inventory_hostname in groups['masters']

# A required admission webhook that is down blocks the creation of pods, and with it the drains of an upgrade.
- name: List the admission webhooks
  k8s_info:
    api_version: admissionregistration.k8s.io/v1
    kind: "{{ item }}"
  loop: [ValidatingWebhookConfiguration, MutatingWebhookConfiguration]
  register: preflight_webhooks
  run_once: true
  delegate_to: "{{ cluster_master }}"
  check_mode: false

- name: List the endpoints of the admission webhooks
  k8s_info:
    api_version: discovery.k8s.io/v1
    kind: EndpointSlice
  register: preflight_endpoints
  run_once: true
  delegate_to: "{{ cluster_master }}"
  check_mode: false
  when: preflight_webhooks.results | map(attribute='resources') | flatten | length > 0

- name: Check that every required admission webhook has a ready endpoint
  assert:
    that: preflight_unavailable_webhooks | length == 0
    fail_msg: >-
      These admission webhooks have failurePolicy Fail and no ready endpoint: {{ preflight_unavailable_webhooks | join(', ') }}. Pods that
      the upgrade evicts could not be recreated. Repair the webhooks or delete their configurations. Nothing was changed.
  run_once: true
  vars:
    preflight_unavailable_webhooks: >-
      {{ preflight_webhooks.results | map(attribute='resources') | flatten
      | kplay.cluster.unavailable_webhooks(preflight_endpoints.resources | default([])) }}

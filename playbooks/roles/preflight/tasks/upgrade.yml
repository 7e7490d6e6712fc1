# What an upgrade would trip over halfway. Asks, and changes nothing.
- name: find the API
  include_role:
    name: cluster
    tasks_from: api

- name: Check the hosts against the new versions
  vars:
    preflight_upgrades: true
  block:
    - name: Inspect the hosts
      import_tasks: inspect.yml

    - name: Report the problems
      import_tasks: report.yml

- name: see how long certificates are good for
  find:
    paths: "{{ kube_pki }}"
    patterns: '*.crt'
    recurse: true
  register: preflight_certificates
  check_mode: false

- name: ask them
  certificate_info:
    paths: "{{ preflight_certificates.files | map(attribute='path') | list }}"
  register: preflight_certificate
  check_mode: false
  when: preflight_certificates.files | length > 0

- name: refuse certificates that end before somebody looks again
  assert:
    that: preflight_expiring | length == 0
    fail_msg: "{{ preflight_expiring | join(', ') }} on {{ inventory_hostname }} ends within {{ preflight_min_days }} days: kplay run renew.yaml first"
  vars:
    preflight_expiring: >-
      {{ (preflight_certificate.certificates | default([])) | selectattr('days_left', 'lt', preflight_min_days) | map(attribute='path') | map('basename') | list }}

# API servers count requests for what is to go, from their start on: https://kubernetes.io/docs/reference/using-api/deprecation-guide/
- name: ask the API servers for requests that a later version does not answer
  guard: none
  shell: >-
    curl -sk --noproxy '*' -m 20 --cert {{ kube_pki }}/apiserver-kubelet-client.crt --key {{ kube_pki }}/apiserver-kubelet-client.key https://127.0.0.1:{{ kube_api_port }}/metrics |
    sed -n 's/^apiserver_requested_deprecated_apis{\(.*\)} [1-9].*/\1/p'
  register: preflight_requested
  changed_when: false
  check_mode: false
  when: inventory_hostname in groups['masters']

- name: refuse to take away what somebody still asks for
  assert:
    that: preflight_removed_apis == 'accept' or preflight_removed_in_use | length == 0
    fail_msg: >-
      Kubernetes {{ kube_version }} has no {{ preflight_removed_in_use | join(', ') }} any more, and somebody has asked the API server on {{ inventory_hostname }} for it since it was
      started: find out who (audit log, managedFields), and bring that up to date first. If nobody needs it: -e preflight_removed_apis=accept. Nothing was changed
  vars:
    preflight_removed_in_use: "{{ lookup('template', 'missed.j2').split() }}"
  when: inventory_hostname in groups['masters']

# Whoever creates pods waits for it in vain, as do the drains of an upgrade.
- name: ask for webhooks that must answer
  k8s_info:
    api_version: admissionregistration.k8s.io/v1
    kind: "{{ item }}"
  loop: [ValidatingWebhookConfiguration, MutatingWebhookConfiguration]
  register: preflight_webhooks
  run_once: true
  delegate_to: "{{ cluster_master }}"
  check_mode: false

- name: ask who answers for them
  k8s_info:
    api_version: discovery.k8s.io/v1
    kind: EndpointSlice
  register: preflight_endpoints
  run_once: true
  delegate_to: "{{ cluster_master }}"
  check_mode: false
  when: preflight_webhooks.results | map(attribute='resources') | flatten | length > 0

- name: refuse while one of them has nobody who answers
  assert:
    that: preflight_unavailable_webhooks | length == 0
    fail_msg: >-
      {{ preflight_unavailable_webhooks | join(', ') }} must agree to what is created, and nobody answers there: pods that an upgrade moves could not start elsewhere. Bring it back, or
      delete its configuration. Nothing was changed
  run_once: true
  vars:
    preflight_unavailable_webhooks: "{{ lookup('template', 'mute.j2').split() | unique }}"

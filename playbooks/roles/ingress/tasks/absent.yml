- name: List the HTTPProxies that use the ingress
  k8s_info:
    api_version: projectcontour.io/v1
    kind: HTTPProxy
    label_selectors: [kplay.dev/set!=platform-ingress]
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: ingress_proxies

# Deleting the CRD would delete them too.
- name: Check that no HTTPProxy still uses the ingress
  assert:
    that: ingress_proxies.resources | length == 0
    fail_msg: >-
      The ingress still serves
      {{ ingress_proxies.resources | map(attribute='spec.virtualhost.fqdn', default='an included HTTPProxy') | unique | join(', ') }}.
      Delete these HTTPProxies first: `kubectl get httpproxies -A` lists them
    quiet: true
  run_once: true

- name: Remove the ingress controller
  k8s_set:
    name: platform-ingress
    state: absent
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true

- name: Determine the cluster name
  include_role:
    name: pki
    tasks_from: cluster-name

- name: Delete the ingress certificates
  file:
    path: "{{ ingress_pki }}"
    state: absent
  delegate_to: localhost
  run_once: true
  become: false

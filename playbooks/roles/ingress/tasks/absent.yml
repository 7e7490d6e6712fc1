- name: see who is reached through it
  k8s_info:
    api_version: projectcontour.io/v1
    kind: HTTPProxy
    label_selectors: [kplay.dev/set!=platform-ingress]
  delegate_to: "{{ cluster_master }}"
  run_once: true
  register: ingress_proxies

# They would be deleted with the definition of their kind.
- name: refuse to take sites with it
  assert:
    that: ingress_proxies.resources | length == 0
    fail_msg: >-
      the ingress still serves {{ ingress_proxies.resources | map(attribute='spec.virtualhost.fqdn', default='a part of a site') | unique | join(', ') }}: take them
      away first (kubectl get httpproxies -A)
    quiet: true
  run_once: true

- name: take the controller away
  k8s_set:
    name: platform-ingress
    state: absent
    wait_timeout: "{{ platform_timeout }}"
  delegate_to: "{{ cluster_master }}"
  run_once: true

- name: know what the cluster is called
  include_role:
    name: pki
    tasks_from: cluster-name

- name: forget its certificates
  file:
    path: "{{ ingress_pki }}"
    state: absent
  delegate_to: localhost
  run_once: true
  become: false

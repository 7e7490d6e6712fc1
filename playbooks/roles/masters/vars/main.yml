# Whether this host bootstraps a self-hosted control plane.
masters_is_bootstrap_host: "{{ cluster_running | length == 0 and inventory_hostname == groups['masters'][0] }}"
masters_signs_csrs: "{{ masters_client_ca.stat.exists | default(false) }}"
# A checkpoint and the pod that replaces it briefly run side by side.
masters_port_sharing_flags: "{{ ['--permit-port-sharing'] if kube_pattern == 'self-hosted' else [] }}"
# The API server's configuration files by name, the flags that go with them, and the further fields of its container.
masters_api_config: "{{ masters_api_settings | kplay.cluster.apiserver_config }}"
masters_api_settings:
  version: "{{ kube_release }}"
  is_adopted: "{{ kube_pattern == 'adopted' }}"
  is_hardened: "{{ kube_is_hardened }}"
  user_flags: "{{ kube_flags['kube-apiserver'] | default({}) }}"
  directory: "{{ kube_dir }}/apiserver"
  port: "{{ kube_api_port | int }}"
  pod_security: "{{ kube_pod_security }}"
  audit_directory: "{{ kube_audit_dir }}"
  audit_policy: "{{ kube_audit_policy }}"
  oidc:
    issuer_url: "{{ kube_oidc_issuer_url or '' }}"
    client_id: "{{ kube_oidc_client_id }}"
    username_claim: "{{ kube_oidc_username_claim }}"
    groups_claim: "{{ kube_oidc_groups_claim }}"
    prefix: "{{ kube_oidc_prefix }}"
    ca: "{{ lookup('file', kube_oidc_ca) if kube_oidc_ca else '' }}"

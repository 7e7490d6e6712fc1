masters_etcd_servers: "{% for host in kube_etcds %}{{ kube_etcd_scheme }}://{{ hostvars[host].node_address | default(hostvars[host].ansible_host) | default(host) }}:2379{% if not loop.last %},{% endif %}{% endfor %}"
# Seconds that a stopping API server has to finish its requests. Watches never finish: they are closed, and clients resume them elsewhere.
masters_stop_seconds: 5

# With kube_hardening: the Pod Security level of namespaces without a label, and the audit log. An empty policy is kplay's own.
kube_pod_security: baseline
kube_audit_dir: /var/log/kubernetes
kube_audit_policy: {}

# OpenID Connect (OIDC) authentication is on if an issuer is set. kube_oidc_ca is a file on the controller.
kube_oidc_issuer_url: ''
kube_oidc_client_id: kubernetes
kube_oidc_username_claim: sub
kube_oidc_groups_claim: groups
kube_oidc_prefix: 'oidc:'
kube_oidc_ca: ''

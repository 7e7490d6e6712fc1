artifacts_sources:
  mirror: "{{ artifact_mirror }}"
  mirrors: "{{ artifact_mirrors }}"
  ca: "{{ artifact_ca }}"
  logins: "{{ artifact_logins }}"
  proxy: "{{ artifact_proxy }}"
  no_proxy: "{{ [artifact_no_proxy, artifacts_direct] | flatten if artifact_proxy else [] }}"
  bundle: "{{ artifact_bundle }}"
  lock: "{{ artifact_lock }}"
  images_in_use: "{{ artifacts_images if artifact_mirror else [] }}"

# Never reached through the proxy. Other workers are left out: each new one would restart containerd on all hosts.
artifacts_direct:
  - localhost,127.0.0.0/8,::1,.svc
  - ".{{ kube_domain }},{{ kube_pod_cidrs }},{{ kube_service_cidrs }}"
  - "{{ node_address }},{{ kube_vip }},{{ kube_master_names }},{{ registry_address }}"

# Registries whose hosts.toml the roles runtime and registry write.
artifacts_other_registries: >-
  {{ [(registry | default('')).split('/') | first] + ([registry_endpoint] + registry_mirrors | default({}) | list if registry_address and platform_secret | default('') else []) }}

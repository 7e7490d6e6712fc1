# The components to install: registry, storage, ingress, addons, metrics, logs, delivery.
platform_parts: []
# The Helm releases (docs/guides/platform/charts.md). An empty list uninstalls those that kplay installed; null changes none.
platform_charts: null
# The components' passwords are derived from this secret. Use 20 characters or more, and keep it in a vault.
platform_secret: ''
# Seconds that a component may take to become ready.
platform_timeout: 300
# The CA of the components' serving certificates: a path on the controller, without .crt and .key. It is separate from the cluster CA,
# whose certificates authenticate to the API.
platform_ca: "{{ pki_dir }}/platform-ca"

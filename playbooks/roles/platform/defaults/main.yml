# Which of them the cluster has: registry, storage, ingress, addons, metrics, logs, delivery.
platform_parts: []
# What the passwords between the parts are made from; 20 characters or more, out of a vault.
platform_secret: ''
# Seconds that a part may take to get ready.
platform_timeout: 300
# Signs what the parts serve. Not the cluster's own: a certificate of that one is a login. With .crt and .key, on the controller.
platform_ca: "{{ pki_dir }}/platform-ca"

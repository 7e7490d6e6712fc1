# The inventory says registry_address (role cluster) and one store: a folder that all registries share, or a bucket,
# {endpoint: 'https://s3.example.net', bucket: images, access_key: …, secret_key: …, region: us-east-1}.
registry_volume: ''
registry_s3: {}
# Who may push: {name: password}.
registry_users: {}
# Networks that pull without a password.
registry_open_to: [0.0.0.0/0]
# Files of the controller, {cert: …, key: …, ca: …}, in place of a certificate of platform_ca. A public authority needs no `ca`.
registry_tls: {}
# Registries that are pulled from through this one: {docker.io: {url: 'https://registry-1.docker.io', username: …, password: …}}.
registry_mirrors: {}
# A folder that images.yaml has filled: the registry's own images come from there.
registry_bundle: ''

# How many of their newest images repositories keep, by the first pattern that fits: {'shop/*': 10}. Others keep all.
registry_keep: {}
# Images that stay though nothing in sight uses them: [shop/cart:stable].
registry_pinned: []
# Files on the masters, one for each cluster that pulls from here.
registry_kubeconfigs: ["{{ kube_dir }}/admin.conf"]

registry_version: 2.8.3
registry_image: "{{ registry }}/root/registry:{{ registry_version }}"
registry_redis_version: 7.0.15
registry_redis_image: "{{ registry }}/root/redis:{{ registry_redis_version }}"
registry_redis_mb: 64
# Seconds that requests get to end when a registry is restarted.
registry_drain_seconds: 60

# Another number than any load balancer has in this network (RFC 5798: 1 to 255).
registry_router_id: 55
registry_peer_port: 10501
# These two on the loopback only.
registry_status_port: 10502
registry_redis_port: 10503

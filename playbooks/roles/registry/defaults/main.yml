# Set registry_address (a default of the role cluster) and one storage backend: a directory that all registry hosts share, or an S3 bucket,
# {endpoint: 'https://s3.example.net', bucket: images, access_key: …, secret_key: …, region: us-east-1}.
registry_volume: ''
registry_s3: {}
# The users who may push: {name: password}.
registry_users: {}
# Networks that may pull anonymously.
registry_open_to: [0.0.0.0/0]
# Files on the controller, {cert: …, key: …, ca: …}, instead of a certificate from platform_ca. A public CA needs no `ca`.
registry_tls: {}
# Upstream registries to cache as a pull-through mirror: {docker.io: {url: 'https://registry-1.docker.io', username: …, password: …}}.
registry_mirrors: {}
# A bundle written by images.yaml, from which the registry's own images are loaded (air gap).
registry_bundle: ''

# How many of its newest images a repository retains, by the first matching pattern: {'shop/*': 10}. Other repositories retain all.
registry_keep: {}
# Images to retain even if nothing uses them: [shop/cart:stable].
registry_pinned: []
# Kubeconfigs on the control plane nodes, one for each cluster that pulls from this registry.
registry_kubeconfigs: ["{{ kube_dir }}/admin.conf"]

registry_redis_mb: 64
# Seconds that requests get to finish when a registry restarts.
registry_drain_seconds: 60

# The VRRP router ID: 1 to 255, and unique in the network (RFC 5798).
registry_router_id: 55
# These two listen on the loopback interface only.
registry_status_port: 10502
registry_redis_port: 10503

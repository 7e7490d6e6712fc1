# Logins of other registries: {registry.example.net: {username: …, password: …}}. At the platform's own, the first of registry_users pushes.
images_logins: {}
images_crane_version: 0.21.6
# For a host that has no crane of its own.
images_crane_image: "{{ registry }}/root/crane:{{ images_crane_version }}"
# On that host: has room for the largest image twice, and lets programs run.
images_scratch: /var/tmp

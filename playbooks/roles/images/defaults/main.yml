# Credentials for other registries: {registry.example.net: {username: …, password: …}}. The platform's registry is accessed as the first of
# registry_users.
images_logins: {}
images_crane_version: 0.21.6
# Used if the host has no crane executable.
images_crane_image: "{{ registry }}/root/crane:{{ images_crane_version }}"
# A directory on that host. It needs space for twice the largest image, and must not be mounted noexec.
images_scratch: /var/tmp

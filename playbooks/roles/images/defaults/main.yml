# Credentials for other registries: {registry.example.net: {username: …, password: …}}. The platform's registry is accessed as the first of
# registry_users.
images_logins: {}
# A directory on that host. It needs space for twice the largest image, and must not be mounted noexec.
images_scratch: /var/tmp

# A git repository on the controller, and a commit of it.
source: ''
revision: HEAD
# Who pushes; unset, the first of registry_users, and nobody where there are none.
build_user: "{{ registry_users | default({}) | first | default('') }}"
build_password: "{{ registry_users[build_user] }}"
# A source that is mounted travels in an image with nothing else but a shell.
build_carrier_image: "{{ registry }}/root/busybox:1"
# Seconds for building, and as many for the tests.
build_timeout: 1800

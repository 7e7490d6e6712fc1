# A Git repository on the controller, and the commit to build.
source: ''
revision: HEAD
# The user who pushes. By default the first of registry_users; without users the push is anonymous.
build_user: "{{ registry_users | default({}) | first | default('') }}"
build_password: "{{ registry_users[build_user] }}"
# The timeout in seconds for the build, and again for the tests.
build_timeout: 1800

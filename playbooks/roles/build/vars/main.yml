build_image: "{{ app_resolved.repository }}:{{ version | default(build_commit.stdout[:12]) }}"
build_test: "{{ app_resolved.test or app_stack.test }}"
build_label: org.opencontainers.image.revision
# The start of a script that uses the registry. The password is read from stdin, and Docker keeps it in /dev/shm until the script ends.
build_login: |
  set -e
  {% if build_user %}
  export DOCKER_CONFIG="$(mktemp -d -p /dev/shm)"
  trap 'rm -r "$DOCKER_CONFIG"' EXIT
  docker login --username {{ build_user | quote }} --password-stdin {{ app_resolved.repository.split('/')[0] | quote }} >&2
  {% endif %}

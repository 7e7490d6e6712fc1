- name: Add the apt repository
  deb822_repository:
    name: kplay
    uris: "{{ runtime_repository }}"
    suites: "{{ runtime_repository_suites }}"
    components: "{{ runtime_repository_components | default(omit) }}"
    signed_by: "{{ runtime_repository_key | default(omit) }}"
    trusted: "{{ runtime_repository_trusted | default(omit) }}"
  when: runtime_repository is defined

- name: Update apt's package lists
  apt:
    update_cache: true
  environment: "{{ host_package_environment }}"
  changed_when: false

# Since Debian 13, docker.io only recommends the client. The package lists show that for derivatives too, regardless of
# their version numbers.
- name: Check whether the Docker client is a package of its own
  guard: none
  shell: LC_ALL=C apt-cache depends docker.io 2>/dev/null | sed -n 's/.* \(docker-cli\)$/\1/p' | sort -u
  register: host_docker_client
  changed_when: false
  when: "'docker' in host_missing and host_package_of.docker == 'docker.io'"

# A package that would remove another, as Debian's Docker would remove Docker's own, is refused. A held package may be
# installed if the host has no Docker.
- name: Install packages with apt
  apt:
    name: "{{ host_packages + host_docker_client.stdout_lines | default([]) }}"
    install_recommends: false
    fail_on_autoremove: true
    allow_change_held_packages: "{{ 'dockerd' in host_missing }}"
    policy_rc_d: "{{ 101 if 'keepalived' in host_missing else omit }}"
  environment: "{{ host_package_environment }}"

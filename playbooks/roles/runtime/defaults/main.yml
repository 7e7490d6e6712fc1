# Packages that are installed where a program is missing; what a host has already, from whatever source, is left alone. These are Debian 12's; since
# 13 `docker` is in docker-cli. curl is what `uri` asks with.
runtime_packages:
  dockerd: docker.io
  docker: docker.io
  containerd: containerd
  iptables: iptables
  curl: curl
# URL of a repository that has them; undefined: the host's own sources. It is signed with runtime_repository_key (a file on the host, or the key as
# text), or runtime_repository_trusted says that it need not be.
# runtime_repository: http://packages.example.net/
runtime_repository_suites: [./]
# Whether packages whose upgrade restarts containers are held (apt-mark hold).
runtime_hold: true

# An inventory without one may have a registry_address or registry_mirrors that mean something of its own.
runtime_has_platform: "{{ platform_secret | default('') != '' }}"
# `http`: Docker is told that the registry has no TLS.
runtime_registry_scheme: "{{ 'https' if runtime_has_platform and registry == registry_endpoint else 'http' }}"
runtime_pause_image: "{{ registry }}/root/pause:3.10"
runtime_cni_image: "{{ registry }}/root/cni-plugins:1.1.1"
runtime_cni_dir: /opt/cni/bin

runtime_is_node: "{{ 'masters' in group_names or 'nodes' in group_names }}"
# `registry` may have a path, as Harbor's projects do; Docker and containerd are configured by host.
runtime_registry_host: "{{ (registry | default('')).split('/') | first }}"
# The programs that each release file puts on PATH.
runtime_release_programs:
  containerd: [containerd, containerd-shim-runc-v2, ctr]
  runc: [runc]
  crictl: [crictl]

# An inventory without platform_secret may use registry_address or registry_mirrors for its own purposes.
runtime_has_platform: "{{ platform_secret | default('') != '' }}"

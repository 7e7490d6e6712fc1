# One component in whichever pattern. A caller gives component_name, component_image and component_command (a list), and says what else it
# needs; how that is given, each pattern knows.
# An empty component_image means that the program is installed on the host, where it runs under a unit in every pattern.
# Paths that it reads, that it writes, and that it mounts file systems below, for others to see. They are the host's own, by the same names.
component_reads: []
component_writes: []
component_shares: []
# Its own folders that are empty at each start, as after a boot: what a killed process left there (a PID file) must not keep the next one from starting.
component_scratch: []
component_env: {}
# Of root's powers these beside the usual ones, or all.
component_capabilities: []
component_privileged: false
# Its command runs as under a unit: as root and by itself, whatever user and entrypoint its image has.
component_as_root: "{{ component_is_locked }}"
# It acts on the host itself: on processes, mounts and control groups that are not its own. Its command is an absolute path.
component_host: false
# The API is reached through it, so it cannot be one of the API's objects.
component_before_api: false
# Without it no object gets its pods, not even its own.
component_is_control_plane: "{{ component_name in ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] }}"
# Seconds it gets to end before it is killed.
component_stop_seconds: 10
# More lines of its unit in pattern `systemd`: User=, MemoryMax=.
component_directives: []
# Hosts that pull side by side; 0: as many as there are forks.
component_pulls_at_once: 0
# Text that stands for the files the component read at its start: another text is a restart.
component_config: ''
# Of several haproxys the one that reads this file (tasks_from: reload); unset, the cluster's own.
component_file: ''

# Started anew though nothing differs, with nothing left of what it was.
component_force_restart: "{{ component_name in component_unhealthy }}"

# What runs the pods cannot be one of them.
component_pattern: >-
  {{ 'systemd' if component_image | default(none) == '' or component_host and kube_runs_pods or component_before_api and kube_pattern == 'self-hosted' else kube_pattern }}
# Its host's address, as its command may have it: the pods of an object have one command for all hosts.
component_address: "{{ '$(HOST_ADDRESS)' if component_pattern == 'self-hosted' else node_address }}"
component_node: "{{ '$(HOST_NAME)' if component_pattern == 'self-hosted' else node_name }}"
# Where pattern `systemd` unpacks images.
component_unpacked: /opt/kplay

# Runs one component in any deployment mode. The caller passes component_name, component_image and component_command (a list), and declares
# the component's needs below; each mode implements them in its own way.
# An empty component_image means that the program is installed on the host, where it runs under a unit in every mode.
# Host paths that the component reads, writes, and mounts file systems below (shared propagation). They keep their names in the container.
component_reads: []
component_writes: []
component_shares: []
# Directories that are emptied at each start, so that the PID file of a killed process cannot block the next start.
component_scratch: []
component_env: {}
# Linux capabilities in addition to the default ones, or all of them.
component_capabilities: []
component_privileged: false
# Run the command as root and without the image's entrypoint, as a unit would.
component_as_root: "{{ component_is_locked }}"
# The component manages the host's processes, mounts and cgroups. Its command must be an absolute path.
component_host: false
# The API is reached through the component, so it cannot be a DaemonSet.
component_before_api: false
# Seconds between SIGTERM and SIGKILL.
component_stop_seconds: 10
# Seconds that a new Docker container must run before the previous one is removed. A play with its own health check and rollback needs none.
component_settle_seconds: 2
# Additional unit directives in the `systemd` mode: User=, MemoryMax=.
component_directives: []
# Further fields of the container if the component runs as a pod: resources, probes.
component_container_fields: {}
# The mode of its manifest or unit.
component_file_mode: '0644'
# How many hosts pull at a time; 0 is as many as there are forks.
component_pulls_at_once: 0
# Text that represents the files that the component reads at startup. The component is restarted when the text changes.
component_config: ''
# Selects the HAProxy that tasks/reload.yml reloads by its configuration file. Empty: the API's load balancer.
component_file: ''

# Recreate the component even if its configuration is unchanged.
component_force_restart: "{{ component_name in component_unhealthy }}"

# The kubelet cannot be one of its own pods.
component_pattern: >-
  {{ 'systemd' if component_image | default(none) == '' or component_host and kube_runs_pods or component_before_api and kube_pattern == 'self-hosted' else kube_pattern }}
# The directory into which the `systemd` mode unpacks images.
component_unpacked: /opt/kplay

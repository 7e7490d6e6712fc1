node_kubelet: "{{ 'kubelet-adopted' if kube_pattern == 'adopted' else 'kubelet-component' }}"
# For kubelet-adopted.yml: the installed Kubernetes packages, and those that are held.
node_packages: "{{ node_source.stdout_lines[1:] | map('split') | selectattr('0', 'in', ['ii', 'hi']) | map('last') | list }}"
node_packages_held: "{{ node_source.stdout_lines[1:] | map('split') | selectattr('0', 'eq', 'hi') | map('last') | list }}"
# For check-dead.yml.
node_seems_ready: "{{ 'True' in node_found.resources | map(attribute='status.conditions') | flatten | selectattr('type', 'eq', 'Ready') | map(attribute='status') }}"
# For the upgrade: how long a pull in the background may take, and the Node name of each host. An empty name means the host's own.
node_pull_seconds: 3600
node_hosts: "{{ groups['masters'] + groups['nodes'] | default([]) }}"
node_names_by_host: "{{ dict(node_hosts | zip(node_hosts | map('extract', hostvars, 'node_name') | map('default', ''))) }}"

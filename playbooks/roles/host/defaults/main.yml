# `off` disables swap, now and at boot. `keep` leaves it unchanged.
host_swap: "{{ 'off' if kube_upstream and (node_kubelet_config | default({})).failSwapOn | default(true) | bool else 'keep' }}"
# `open` opens the cluster's ports if ufw or firewalld is active. `keep` leaves the rules unchanged.
host_firewall: "{{ 'open' if kube_upstream else 'keep' }}"
# `permissive` stops SELinux from enforcing, now and at boot. `keep` leaves it unchanged.
host_selinux: keep

# Overrides of the package names in vars/main.yml, by program: {dockerd: docker-ce, docker: docker-ce-cli}.
runtime_packages: {}
# The URL of an extra package repository. Set either runtime_repository_key to its signing key (a file on the host, or the key as text),
# or runtime_repository_trusted to accept it unsigned. Suites and components apply to apt only.
# runtime_repository: http://packages.example.net/
runtime_repository_suites: [./]

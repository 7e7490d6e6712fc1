# Upgrades the kubelet of an adopted host: its package, or its binary if no package owns it. Its unit and configuration are not changed.
- name: Install the target version of the kubelet
  when: node_running_version | default('') not in ['', kube_version]
  block:
    - name: Find the kubelet's binary and packages
      guard: none
      shell: |
        path=$(readlink -f "$(command -v kubelet)") || exit
        echo "$path"
        ! rpm -qf "$path" >/dev/null 2>&1 || { echo "$path belongs to an RPM, which kplay does not upgrade. Upgrade it manually, then run again." >&2; exit 1; }
        # Not every host has all three packages.
        ! dpkg-query -S "$path" >/dev/null 2>&1 || dpkg-query -W -f '${db:Status-Abbrev} ${Package}\n' kubelet kubeadm kubectl 2>/dev/null || :
      register: node_source
      changed_when: false
      check_mode: false

    - name: Upgrade the kubelet from its package repository
      when: node_packages | length > 0
      block:
        # Each minor version has its own repository:
        # https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/change-package-repository/
        - name: Find the Kubernetes package repository
          find:
            paths: /etc/apt/sources.list.d
            contains: '.*core:/stable:/v'
          register: node_repositories

        - name: Switch the package repository to the target minor version
          replace:
            path: "{{ item.path }}"
            regexp: (?<=core:/stable:/v)[0-9]+\.[0-9]+
            replace: "{{ kube_version | regex_replace('\\.[^.]*$', '') }}"
          loop: "{{ node_repositories.files }}"
          loop_control:
            label: "{{ item.path }}"

        # An upgrade releases the hold on a package. One command upgrades and holds again, so that an interrupted run
        # leaves no package unheld.
        - name: Upgrade the Kubernetes packages and restore their hold
          shell: |
            export DEBIAN_FRONTEND=noninteractive
            apt-get update || exit
            apt-get install --yes --allow-change-held-packages -o DPkg::Lock::Timeout=300 -o DPkg::Options::=--force-confdef -o DPkg::Options::=--force-confold \
              {{ node_packages | map('regex_replace', '$', '=' ~ kube_version ~ '-*') | map('quote') | join(' ') }}
            status=$?
            {{ ['apt-mark hold', node_packages_held | join(' ')] | join(' ') if node_packages_held else ':' }}
            exit $status

    - name: Replace the kubelet binary
      get_url:
        url: "{{ node_kubelet_url }}"
        checksum: "{{ node_kubelet_checksum }}"
        dest: "{{ node_source.stdout_lines[0] }}"
        mode: '0755'
      when: node_packages | length == 0

- name: Run the adopted kubelet unit
  systemd:
    name: kubelet
    state: "{{ 'restarted' if node_running_version | default('') not in ['', kube_version] or 'kubelet' in component_unhealthy else 'started' }}"
    daemon_reload: "{{ node_running_version | default('') not in ['', kube_version] }}"

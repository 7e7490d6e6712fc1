# The kubelet of a host that somebody else has set up: another version of its package, or of the binary where no package has it. How it is started, and what
# it reads, stays as it is.
- name: run another version
  when: node_running_version | default('') not in ['', kube_version]
  block:
    - name: see where it comes from
      guard: none
      shell: |
        path=$(readlink -f "$(command -v kubelet)") || exit
        echo "$path"
        ! rpm -qf "$path" >/dev/null 2>&1 || { echo "$path is of an RPM, which kplay does not upgrade: do that by hand, and run this again" >&2; exit 1; }
        # Not every host has all of them.
        ! dpkg-query -S "$path" >/dev/null 2>&1 || dpkg-query -W -f '${db:Status-Abbrev} ${Package}\n' kubelet kubeadm kubectl 2>/dev/null || :
      register: node_source
      changed_when: false
      check_mode: false

    - name: upgrade its package
      when: node_packages | length > 0
      block:
        # There is one for each minor version: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/change-package-repository/
        - name: find the repository of Kubernetes' packages
          find:
            paths: /etc/apt/sources.list.d
            contains: '.*core:/stable:/v'
          register: node_repositories

        - name: take the one of the version
          replace:
            path: "{{ item.path }}"
            regexp: (?<=core:/stable:/v)[0-9]+\.[0-9]+
            replace: "{{ kube_version | regex_replace('\\.[^.]*$', '') }}"
          loop: "{{ node_repositories.files }}"
          loop_control:
            label: "{{ item.path }}"

        # An upgrade takes packages off hold. One command does both, so that a run that is cut off leaves none of them loose.
        - name: upgrade it, and hold what was held
          shell: |
            export DEBIAN_FRONTEND=noninteractive
            apt-get update || exit
            apt-get install --yes --allow-change-held-packages -o DPkg::Lock::Timeout=300 -o DPkg::Options::=--force-confdef -o DPkg::Options::=--force-confold \
              {{ node_packages | map('regex_replace', '$', '=' ~ kube_version ~ '-*') | map('quote') | join(' ') }}
            status=$?
            {{ ['apt-mark hold', node_packages_held | join(' ')] | join(' ') if node_packages_held else ':' }}
            exit $status

    - name: replace its binary
      get_url:
        url: "{{ node_kubelet_url }}"
        checksum: "{{ node_kubelet_checksum }}"
        dest: "{{ node_source.stdout_lines[0] }}"
        mode: '0755'
      when: node_packages | length == 0

- name: run it
  systemd:
    name: kubelet
    state: "{{ 'restarted' if node_running_version | default('') not in ['', kube_version] or 'kubelet' in component_unhealthy else 'started' }}"
    daemon_reload: "{{ node_running_version | default('') not in ['', kube_version] }}"

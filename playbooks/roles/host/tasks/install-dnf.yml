- name: Add the dnf repository
  when: runtime_repository is defined
  vars:
    host_key: "{{ runtime_repository_key | default('') }}"
    host_key_is_text: "{{ 'BEGIN PGP' in host_key }}"
    host_key_place: "{{ '/etc/yum.repos.d/kplay.asc' if host_key_is_text else host_key }}"
  block:
    - name: Create /etc/yum.repos.d
      file:
        path: /etc/yum.repos.d
        state: directory

    - name: Write the dnf repository's key
      copy:
        dest: "{{ host_key_place }}"
        content: "{{ host_key }}"
        mode: '0644'
      when: host_key_is_text

    - name: Write the dnf repository's definition
      copy:
        dest: /etc/yum.repos.d/kplay.repo
        content: |
          # Written by kplay.
          [kplay]
          name=kplay
          baseurl={{ runtime_repository }}
          gpgcheck={{ 0 if runtime_repository_trusted | default(false) | bool else 1 }}
          {% if host_key %}
          gpgkey={{ '' if '://' in host_key_place else 'file://' }}{{ host_key_place }}
          {% endif %}
        mode: '0644'

# Without --allowerasing, dnf refuses a package that would remove another. A held package may be installed if the host has no Docker. New
# packages restart nothing.
- name: Install packages with dnf
  command:
    argv: "{{ ['dnf', '-y', '--setopt=install_weak_deps=False'] + host_unhold + ['install'] + host_packages }}"
  vars:
    host_unhold: "{{ ['--setopt=disable_excludes=main'] if 'dockerd' in host_missing else [] }}"
  environment: "{{ host_package_environment | combine({'LC_ALL': 'C'}) }}"
  guard: none
  register: host_dnf
  failed_when: host_dnf.rc != 0 and (host_dnf.stdout ~ host_dnf.stderr) is not search('No match for argument|no enabled repositories')

- name: Check that a repository has the packages
  assert:
    that: host_dnf.rc | default(0) == 0
    fail_msg: >-
      dnf on {{ inventory_hostname }} cannot find all of {{ host_packages | join(', ') }}: {{ host_dnf.stderr | default('') }}. Enable a repository that
      has them, or set runtime_repository and runtime_repository_key.
      {{ "Docker's packages are in its own repository, not in the distribution's." if host_packages | join(' ') is search('docker-ce|containerd.io') else '' }}
      runtime_packages selects other package names.
    quiet: true

# Docker and containerd read these files on every pull, so nothing is restarted.
- name: Determine the cluster name
  include_role:
    name: pki
    tasks_from: cluster-name
  when: cluster_pki_name is not defined

- name: Trust the registry once the platform CA exists
  when: (platform_ca ~ '.crt') is file
  vars:
    registry_trusted_hosts: "{{ [registry_endpoint] + registry_mirrors | list }}"
    registry_trust: >-
      {{ [registry_ca_file] + registry_trusted_hosts | map('regex_replace', '^(.+)$', '/etc/containerd/certs.d/\1/hosts.toml') | list }}
  block:
    - name: Create the certs.d directories for the registry
      file:
        path: "{{ item | dirname }}"
        state: directory
        mode: '0755'
      loop: "{{ registry_trust }}"

    - name: Install the registry's CA certificate
      copy:
        content: "{{ lookup('file', platform_ca ~ '.crt') }}\n{{ lookup('file', registry_tls.ca) if 'ca' in registry_tls else '' }}\n"
        dest: "{{ registry_ca_file }}"
        mode: '0644'

    - name: Configure containerd for the registry and its mirrors
      template:
        src: hosts.toml.j2
        dest: /etc/containerd/certs.d/{{ item }}/hosts.toml
        mode: '0644'
      loop: "{{ registry_trusted_hosts }}"

    - name: Remove the trust files of former endpoints and mirrors
      import_tasks: remove-trust.yml

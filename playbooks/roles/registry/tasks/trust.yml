# Docker and containerd read these files at each pull: nothing is restarted.
- name: know what the cluster is called
  include_role:
    name: pki
    tasks_from: cluster-name
  when: cluster_pki_name is not defined

- name: trust the registry, once it has an authority
  when: (platform_ca ~ '.crt') is file
  vars:
    registry_trusted_hosts: "{{ [registry_endpoint] + registry_mirrors | list }}"
    registry_trust: "{{ [registry_ca_file] + registry_trusted_hosts | map('regex_replace', '^(.+)$', '/etc/containerd/certs.d/\\1/hosts.toml') | list }}"
  block:
    - name: make folders for what is known of registries
      file:
        path: "{{ item | dirname }}"
        state: directory
        mode: '0755'
      loop: "{{ registry_trust }}"

    - name: trust who signs for the registry
      copy:
        content: "{{ lookup('file', platform_ca ~ '.crt') }}\n{{ lookup('file', registry_tls.ca) if 'ca' in registry_tls else '' }}\n"
        dest: "{{ registry_ca_file }}"
        mode: '0644'

    - name: let containerd pull from it, and through it
      template:
        src: hosts.toml.j2
        dest: /etc/containerd/certs.d/{{ item }}/hosts.toml
        mode: '0644'
      loop: "{{ registry_trusted_hosts }}"

    - name: forget addresses and mirrors of before
      import_tasks: remove-trust.yml

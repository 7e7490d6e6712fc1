# Downloads the cluster's images and release files into a directory, for an air-gapped installation
# (docs/guides/offline-installation.md). Connects to no host.
#   kplay bundle -i inventories/prod [-e kube_version=…] [--arch amd64,arm64] OUTPUT
- name: Write a bundle
  hosts: masters
  gather_facts: false
  become: false
  tasks:
    - name: Download the artifacts
      import_role:
        name: artifacts
        tasks_from: bundle
      run_once: true

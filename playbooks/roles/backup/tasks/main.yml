# Writes the snapshot etcd_snapshot_file, the PKI directory (CAs and etcd cluster ID) and the inventory into one encrypted file.
- name: Determine the cluster's name
  include_role:
    name: pki
    tasks_from: cluster-name

- name: Choose the backup's file name
  set_fact:
    backup_file: "{{ backup_name }}"
  run_once: true

- name: Write the backup on the controller
  delegate_to: localhost
  run_once: true
  become: false
  block:
    - name: Create the backup directory on the controller
      file:
        path: "{{ backup_to }}"
        state: directory
        mode: '0700'

    - name: Create a temporary directory for the backup
      tempfile:
        state: directory
        suffix: .backup
      register: backup_stage
      changed_when: false

    - name: Archive the snapshot, the CAs and the inventory
      guard: none
      shell: |
        set -e
        cd {{ backup_stage.path | quote }}
        mkdir all all/inventory all/files
        ln -s {{ (etcd_backup_to ~ '/' ~ etcd_snapshot_file) | quote }} all/{{ etcd_snapshot_file | quote }}
        ln -s {{ pki_dir | quote }} all/pki
        for path in {{ ([inventory_file, artifact_lock, inventory_dir ~ '/group_vars', inventory_dir ~ '/host_vars'] | map('quote')) | join(' ') }}; do
          [ ! -e "$path" ] || ln -s "$path" all/inventory/
        done
        for path in {{ backup_files | map('quote') | join(' ') }}; do ln -s "$path" all/files/; done
        printf '%s\n' {{ kube_cluster | quote }} >all/cluster
        umask 077
        tar -chf all.tar -C all .
      changed_when: false

    - name: Encrypt the backup
      age:
        src: "{{ backup_stage.path }}/all.tar"
        dest: "{{ backup_to }}/{{ backup_file }}"
        recipients: "{{ backup_recipients }}"
        passphrase: "{{ backup_passphrase or omit }}"
      no_log: true
  always:
    - name: Remove the backup's unencrypted temporary files
      file:
        path: "{{ backup_stage.path }}"
        state: absent
      changed_when: false
      when: backup_stage.path is defined

- name: Prune old backups on the controller
  include_tasks: prune.yml
  args:
    apply:
      delegate_to: localhost
      become: false
  vars:
    backup_prune_dir: "{{ backup_to }}"

- name: Copy the backup to the backup hosts
  include_tasks: copy-to-host.yml
  args:
    apply:
      delegate_to: "{{ backup_host }}"
  loop: "{{ backup_on.split(',') if backup_on is string else backup_on }}"
  loop_control:
    loop_var: backup_host

- name: Report the successful backup to Prometheus
  include_role:
    name: metrics
    tasks_from: job
  vars:
    metrics_job: backup
    metrics_exit_code: 0
  when: "'metrics' in platform_parts | default([])"

- name: Report the backup's location
  debug:
    msg: >-
      {{ backup_file }}: in {{ backup_to }} on the controller{{ ', in ' ~ backup_dir ~ ' on ' ~ [backup_on] | flatten | join(', ') if
      backup_on else ', and nowhere else. To keep copies, add hosts to the group [backups]' }}

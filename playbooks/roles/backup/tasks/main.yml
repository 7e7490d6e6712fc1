# The snapshot etcd_snapshot_file, the authorities, what was founded, and the inventory, in one file that only its owner can open.
- name: know what the cluster is called
  include_role:
    name: pki
    tasks_from: cluster-name

- name: give it a name
  set_fact:
    backup_file: "{{ backup_name }}"
  run_once: true

- name: seal it on the controller
  delegate_to: localhost
  run_once: true
  become: false
  block:
    - name: make a folder for backups
      file:
        path: "{{ backup_to }}"
        state: directory
        mode: '0700'

    - name: make a folder that goes again
      tempfile:
        state: directory
        suffix: .backup
      register: backup_stage
      changed_when: false

    - name: put together what a new controller needs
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

    - name: seal it
      age:
        src: "{{ backup_stage.path }}/all.tar"
        dest: "{{ backup_to }}/{{ backup_file }}"
        recipients: "{{ backup_recipients }}"
        passphrase: "{{ backup_passphrase or omit }}"
      no_log: true
  always:
    - name: leave nothing unsealed
      file:
        path: "{{ backup_stage.path }}"
        state: absent
      changed_when: false
      when: backup_stage.path is defined

- name: take old ones away
  include_tasks: prune.yml
  args:
    apply:
      delegate_to: localhost
      become: false
  vars:
    backup_prune_dir: "{{ backup_to }}"

- name: keep copies elsewhere
  include_tasks: copy-to-host.yml
  args:
    apply:
      delegate_to: "{{ backup_host }}"
  loop: "{{ backup_on.split(',') if backup_on is string else backup_on }}"
  loop_control:
    loop_var: backup_host

- name: let Prometheus know
  include_role:
    name: metrics
    tasks_from: job
  vars:
    metrics_job: backup
    metrics_exit_code: 0
  when: "'metrics' in platform_parts | default([])"

- name: say where it is
  debug:
    msg: "{{ backup_file }}: in {{ backup_to }} on the controller{{ ', in ' ~ backup_dir ~ ' on ' ~ [backup_on] | flatten | join(', ') if backup_on else ', and nowhere else: a group [backups] names hosts that keep copies' }}"

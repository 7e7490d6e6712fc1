# Extracts a backup into the places where the runbooks expect the CAs and the snapshot. The cluster keeps its name on the new hosts.
- name: Extract the backup on the controller
  delegate_to: localhost
  run_once: true
  become: false
  block:
    - name: Create a temporary directory for the backup
      tempfile:
        state: directory
        suffix: .backup
      register: backup_stage
      changed_when: false

    - name: Decrypt the backup
      age:
        src: "{{ backup }}"
        dest: "{{ backup_stage.path }}/all.tar"
        state: decrypted
        passphrase: "{{ backup_passphrase or omit }}"
        identity: "{{ lookup('file', backup_identity_file) | regex_search('AGE-SECRET-KEY-.*') if backup_identity_file else omit }}"
      no_log: true

    - name: Unpack the backup archive
      guard: none
      shell: mkdir all && tar -xf all.tar -C all && rm all.tar && ls all
      args:
        chdir: "{{ backup_stage.path }}"
      register: backup_contents

    - name: Read the names of the cluster and the snapshot from the backup
      set_fact:
        cluster_bootstrap_name: "{{ lookup('file', backup_stage.path ~ '/all/cluster') }}"
        backup_snapshot: "{{ backup_contents.stdout_lines | select('match', 'etcd-.*[.]db$') | first }}"

    - name: Check that pki_dir contains no other CAs
      assert:
        that: pki_dir is not directory or lookup('file', pki_dir ~ '/ca.crt', errors='ignore') == lookup('file', backup_stage.path ~ '/all/pki/ca.crt', errors='ignore')
        fail_msg: >-
          {{ pki_dir }} contains other CAs than the backup. Move that directory away, or set pki_dir to another path. Nothing was changed.

    - name: Restore the CAs from the backup
      guard: none
      shell: mkdir -p {{ pki_dir | dirname | quote }} && cp -a all/pki {{ pki_dir | quote }}
      args:
        chdir: "{{ backup_stage.path }}"
        creates: "{{ pki_dir }}/ca.crt"

    - name: Copy the snapshot out of the backup
      guard: none
      shell: mkdir -p {{ etcd_backup_to | quote }} && cp {{ backup_snapshot | quote }} {{ etcd_backup_to | quote }}/
      args:
        chdir: "{{ backup_stage.path }}/all"
        creates: "{{ etcd_backup_to }}/{{ backup_snapshot }}"
  always:
    - name: Remove the backup's unencrypted temporary files
      file:
        path: "{{ backup_stage.path }}"
        state: absent
      changed_when: false
      when: backup_stage.path is defined

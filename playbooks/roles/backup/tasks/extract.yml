# What backup.yaml has sealed, put where a run looks for it. The hosts are new, and the cluster is what it was.
- name: open it on the controller
  delegate_to: localhost
  run_once: true
  become: false
  block:
    - name: make a folder that goes again
      tempfile:
        state: directory
        suffix: .backup
      register: backup_stage
      changed_when: false

    - name: open it
      age:
        src: "{{ backup }}"
        dest: "{{ backup_stage.path }}/all.tar"
        state: decrypted
        passphrase: "{{ backup_passphrase or omit }}"
        identity: "{{ lookup('file', backup_identity_file) | regex_search('AGE-SECRET-KEY-.*') if backup_identity_file else omit }}"
      no_log: true

    - name: unpack it
      guard: none
      shell: mkdir all && tar -xf all.tar -C all && rm all.tar && ls all
      args:
        chdir: "{{ backup_stage.path }}"
      register: backup_contents

    - name: know what the cluster is called
      set_fact:
        cluster_bootstrap_name: "{{ lookup('file', backup_stage.path ~ '/all/cluster') }}"
        backup_snapshot: "{{ backup_contents.stdout_lines | select('match', 'etcd-.*[.]db$') | first }}"

    - name: refuse other authorities in their place
      assert:
        that: pki_dir is not directory or lookup('file', pki_dir ~ '/ca.crt', errors='ignore') == lookup('file', backup_stage.path ~ '/all/pki/ca.crt', errors='ignore')
        fail_msg: "{{ pki_dir }} has other authorities than the backup: move it away, or say another place with pki_dir. Nothing was changed"

    - name: put the authorities back
      guard: none
      shell: mkdir -p {{ pki_dir | dirname | quote }} && cp -a all/pki {{ pki_dir | quote }}
      args:
        chdir: "{{ backup_stage.path }}"
        creates: "{{ pki_dir }}/ca.crt"

    - name: put the snapshot back
      guard: none
      shell: mkdir -p {{ etcd_backup_to | quote }} && cp {{ backup_snapshot | quote }} {{ etcd_backup_to | quote }}/
      args:
        chdir: "{{ backup_stage.path }}/all"
        creates: "{{ etcd_backup_to }}/{{ backup_snapshot }}"
  always:
    - name: leave nothing unsealed
      file:
        path: "{{ backup_stage.path }}"
        state: absent
      changed_when: false
      when: backup_stage.path is defined

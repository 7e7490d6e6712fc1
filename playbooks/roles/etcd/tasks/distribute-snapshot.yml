# Copies the snapshot etcd_chosen to the controller and to every member. It names a file on either, or a member whose current data is used.
- name: Use the current data of the selected member
  when: etcd_chosen == inventory_hostname
  block:
    - name: Take a snapshot of the selected etcd member
      include_tasks: snapshot.yml

    - name: Record the name of the new snapshot
      set_fact:
        etcd_chosen_file: "{{ etcd_snapshot_file }}"

- name: Share the snapshot's file name with all members
  set_fact:
    etcd_chosen_file: "{{ (ansible_play_hosts | map('extract', hostvars, 'etcd_chosen_file') | select('defined') | list + [etcd_chosen]) | first }}"
  run_once: true

- name: Copy the snapshot from where earlier versions of kplay kept it
  guard: none
  shell: umask 077 && mkdir -p {{ etcd_backup_to | quote }} && cp {{ etcd_from | quote }} {{ etcd_to | quote }}.part && mv {{ etcd_to | quote }}.part {{ etcd_to | quote }}
  delegate_to: localhost
  become: false
  run_once: true
  when: etcd_from is file and etcd_to is not file
  vars:
    etcd_from: "{{ etcd_backup_legacy }}/{{ etcd_chosen_file }}"
    etcd_to: "{{ etcd_backup_to }}/{{ etcd_chosen_file }}"

- name: Check whether the member has the snapshot
  stat:
    path: "{{ etcd_backup_dir }}/{{ etcd_chosen_file }}"
  register: etcd_snapshot_stat

- name: Fetch the snapshot to the controller
  fetch:
    src: "{{ etcd_backup_dir }}/{{ etcd_chosen_file }}"
    dest: "{{ etcd_backup_to }}/{{ etcd_chosen_file }}"
    flat: true
  when: inventory_hostname == etcd_owner and (etcd_backup_to ~ '/' ~ etcd_chosen_file) is not file
  vars:
    etcd_owner: >-
      {% for host in ansible_play_hosts if hostvars[host].etcd_snapshot_stat.stat.exists %}{% if loop.first %}{{ host }}{% endif %}{% endfor %}

- name: Create the snapshot directory
  file:
    path: "{{ etcd_backup_dir }}"
    state: directory
    mode: '0700'

- name: Copy the snapshot to the member
  copy:
    src: "{{ etcd_backup_to }}/{{ etcd_chosen_file }}"
    dest: "{{ etcd_backup_dir }}/{{ etcd_chosen_file }}"
    mode: '0600'

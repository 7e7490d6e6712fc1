# Starts the member with the restored data and archives its previous data. If an interrupted run has done the swap, the
# member is only started.
- name: Check whether the restored data is still to be installed
  stat:
    path: "{{ etcd_restored_dir }}"
  register: etcd_restored_data

- name: Replace the member's data with the restored data
  when: etcd_restored_data.stat.exists
  block:
    - name: Stop the etcd member and archive its data
      import_tasks: archive-data.yml

    # Copied, because the data directory may be on another disk. An interrupted run starts over until the restored directory is gone.
    - name: Move the restored data into the data directory
      shell: |
        set -e
        data={{ etcd_data_dir | quote }} fresh={{ etcd_restored_dir | quote }}
        rm -rf "$data/.member" "$fresh.done"
        mkdir -p "$data"
        chmod 700 "$data"
        cp -a "$fresh/member" "$data/.member"
        sync -f "$data/.member"
        mv "$data/.member" "$data/member"
        sync -f "$data/member"
        mv "$fresh" "$fresh.done"
        rm -rf "$fresh.done"

- name: Start the restored etcd member
  include_tasks: "{{ etcd_variant }}.yml"
  vars:
    etcd_cluster_state: existing

- name: Wait until etcd has a quorum
  import_tasks: healthy.yml

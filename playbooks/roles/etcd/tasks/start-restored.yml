# The member begins with what was prepared; what it had is kept beside it. Where that was done before the run was cut off, it just starts.
- name: see whether it has begun
  stat:
    path: "{{ etcd_restored_dir }}"
  register: etcd_restored_data

- name: give it its data
  when: etcd_restored_data.stat.exists
  block:
    - name: move what it had out of the way
      import_tasks: archive-data.yml

    # A copy, since the data directory may be on another disk. An interrupted run starts over until the prepared data is gone.
    - name: move what was prepared into its place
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

- name: start it
  include_tasks: "{{ etcd_variant }}.yml"
  vars:
    etcd_cluster_state: existing

- name: wait until the cluster has a quorum
  import_tasks: healthy.yml

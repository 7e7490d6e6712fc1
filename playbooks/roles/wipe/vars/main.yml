wipe_etcd_data: "{{ etcd_data_dir | default('/var/etcd/data') }}"

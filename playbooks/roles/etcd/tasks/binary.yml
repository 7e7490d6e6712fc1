- name: Run the etcd binary under systemd
  include_role:
    name: component
  vars:
    component_pattern: systemd
    component_name: etcd
    component_image: "{{ etcd_image }}"
    component_reads: "{{ [etcd_pki] if etcd_tls | bool else [] }}"
    component_writes: ["{{ etcd_data_dir }}"]
    component_stop_seconds: 30
    # The arguments of the docker run line after the image, without the line continuations.
    component_command: "{{ etcd_argv[etcd_argv.index(etcd_image) + 1:] }}"
    etcd_argv: "{{ lookup('template', 'etcd-command.j2').split() | select('search', '[a-z0-9]') | list }}"

- name: Record whether etcd was restarted
  set_fact:
    etcd_run: "{{ component_run }}"

- name: Link the current etcd version to /opt/kplay/etcd
  file:
    path: /opt/kplay/etcd
    src: "{{ etcd_image | basename }}"
    state: link

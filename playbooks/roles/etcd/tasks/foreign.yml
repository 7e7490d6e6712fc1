# A unit that another installer, such as kubespray, wrote. kplay keeps it running and healthy, but changes neither its
# version nor its flags.
- name: Run the third-party etcd unit
  systemd:
    name: etcd
    state: "{{ 'restarted' if etcd_force_restart else 'started' }}"
    enabled: true
  register: etcd_run

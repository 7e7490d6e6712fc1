# A unit that somebody else wrote, as kubespray does: kplay keeps it running and healthy. What it runs, and how, is theirs to change.
- name: run the member
  systemd:
    name: etcd
    state: "{{ 'restarted' if etcd_force_restart else 'started' }}"
    enabled: true
  register: etcd_run

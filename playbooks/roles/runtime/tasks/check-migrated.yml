- name: Check which defaults the host was set up with
  stat:
    path: "{{ item }}"
    get_checksum: false
  loop: ["{{ kube_dir }}/kubelet.conf", "{{ kube_defaults_file }}"]
  register: runtime_marks

- name: Check that the host has the inventory's defaults
  assert:
    that: runtime_marks.results | map(attribute='stat.exists') | list != [true, false]
    fail_msg: >-
      {{ inventory_hostname }} was set up with kube_defaults=1. Run `kplay run migrate.yaml`, or set kube_defaults=1. Nothing was changed.
    quiet: true
  any_errors_fatal: true

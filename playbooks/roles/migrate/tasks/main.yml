# The marker file is written last, so an interrupted migration of a host starts over.
- name: Check whether the host is migrated already
  stat:
    path: "{{ kube_defaults_file }}"
  register: migrate_mark

- name: Report that the host would be migrated
  debug:
    msg: "{{ inventory_hostname }} would be drained, and all of its components restarted from upstream's artifacts"
  changed_when: true
  when: not migrate_mark.stat.exists and ansible_check_mode

- name: Migrate the host
  include_tasks: host.yml
  when: not migrate_mark.stat.exists and not ansible_check_mode

# The host is no part of a cluster afterwards. Nobody is asked: who includes this has made sure, and says so by wipe_allowed, a fact that a run which
# begins in the middle (--start-at-task) does not have.
- name: look
  import_tasks: inspect.yml

- name: say what goes
  debug:
    var: wipe_found.stdout_lines
  when: wipe_found.stdout != ''

- name: wipe the host
  guard: none
  script: wipe.sh wipe {{ wipe_etcd_data | quote }} {{ wipe_components | join(' ') }}
  when: wipe_allowed and wipe_found.stdout != ''

# Removes the host's part of the cluster without further checks. The caller confirms by setting the fact wipe_allowed, which a run that
# starts in the middle (--start-at-task) does not have.
- name: Find what the cluster has installed on the host
  import_tasks: inspect.yml

- name: Report what will be removed from the host
  debug:
    var: wipe_found.stdout_lines
  when: wipe_found.stdout != ''

- name: Remove the cluster from the host
  guard: none
  script: wipe.sh wipe {{ wipe_etcd_data | quote }} {{ wipe_components | join(' ') }}
  when: wipe_allowed and wipe_found.stdout != ''

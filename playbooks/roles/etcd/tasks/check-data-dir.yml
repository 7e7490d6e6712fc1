# A member that was started without a data directory keeps its data in its container or elsewhere, and would lose it
# when recreated. Changes nothing.
- name: Find the data directory that the etcd member uses
  guard: none
  shell: |
    pid=$(docker inspect --format {{ '{{.State.Pid}}' | quote }} etcd 2>/dev/null) || pid=$(systemctl show --property=MainPID etcd 2>/dev/null | cut -d = -f 2)
    place=$(ls -l "/proc/$pid/fd" 2>/dev/null | sed -n 's|^.* -> \(/.*\)/member/wal/[^/]*$|\1|p' | head -n 1)
    # For a stopped container, docker diff lists the files that it has written.
    [ -n "$place" ] || place=$(docker diff etcd 2>/dev/null | sed -n 's|^A \(/.*\)/member/wal$|\1|p')
    [ -z "$place" ] || [ "/proc/$pid/root$place/member" -ef {{ etcd_data_dir }}/member ] || echo "$place"
  register: etcd_other_data_dir
  changed_when: false
  check_mode: false

- name: Check that the etcd member's data is in etcd_data_dir
  assert:
    that: etcd_other_data_dir.stdout == ''
    fail_msg: >-
      The etcd member on {{ inventory_hostname }} has its data in {{ etcd_other_data_dir.stdout }} (as its container or
      unit sees it), not in {{ etcd_data_dir }}, and would lose the data when recreated. If that is a directory of the
      host, set etcd_data_dir to it. Otherwise replace the members one at a time: `kplay run etcd-replace.yaml -e
      member={{ inventory_hostname }} -e force=true`. Nothing was changed.
  any_errors_fatal: true

# A member that was started without a data folder keeps its data in its container, or wherever else: made anew it would begin without. Asks, and changes nothing.
- name: see whether the member that is here has its data elsewhere
  guard: none
  shell: |
    pid=$(docker inspect --format {{ '{{.State.Pid}}' | quote }} etcd 2>/dev/null) || pid=$(systemctl show --property=MainPID etcd 2>/dev/null | cut -d = -f 2)
    place=$(ls -l "/proc/$pid/fd" 2>/dev/null | sed -n 's|^.* -> \(/.*\)/member/wal/[^/]*$|\1|p' | head -n 1)
    # Of a container that is stopped Docker knows what it has written into itself.
    [ -n "$place" ] || place=$(docker diff etcd 2>/dev/null | sed -n 's|^A \(/.*\)/member/wal$|\1|p')
    [ -z "$place" ] || [ "/proc/$pid/root$place/member" -ef {{ etcd_data_dir }}/member ] || echo "$place"
  register: etcd_other_data_dir
  changed_when: false
  check_mode: false

- name: refuse to make it anew without its data
  assert:
    that: etcd_other_data_dir.stdout == ''
    fail_msg: >-
      the member on {{ inventory_hostname }} has its data in {{ etcd_other_data_dir.stdout }}, as its container or its unit knows that folder, and not in {{ etcd_data_dir }}: made anew, it
      would have none. Nothing was changed. If that is a folder of the host, say so (etcd_data_dir). Else have the cluster give it a copy, one member at a time: kplay run
      etcd-replace.yaml -e member={{ inventory_hostname }} -e force=true
  any_errors_fatal: true

# A process that accesses a hung mount cannot be killed, so the probe runs in the background.
- name: Wait until CephFS responds
  guard: none
  shell: |
    end=$(($(date +%s) + {{ platform_timeout | int }}))
    in_time() { [ "$(date +%s)" -lt $end ]; }
    while in_time; do
      { grep -q ' {{ kube_cephfs }} fuse.ceph-fuse ' /proc/mounts && ls {{ kube_cephfs }}; } </dev/null >/dev/null 2>&1 &
      while kill -0 $! 2>/dev/null && in_time; do sleep 0.2; done
      in_time && wait $! && exit
      sleep 1
    done
    journalctl --unit cephfs --identifier docker --lines 5 --output cat
    exit 1
  register: storage_mount_check
  changed_when: false
  failed_when: false

- name: Fail if CephFS did not respond
  fail:
    msg: >-
      CephFS does not respond at {{ kube_cephfs }}: {{ storage_mount_check.stdout_lines | join('; ') }}. For details, run `journalctl -u
      cephfs` on {{ inventory_hostname }}
  when: storage_mount_check is not skipped and storage_mount_check.rc != 0

# Waits until ceph_awaited, a list of this host's daemons, is in ceph_state. files/await.sh defines the states.
- name: Wait until the Ceph daemons are {{ ceph_goal }}
  guard: none
  command:
    cmd: "{{ ceph_shell }} {{ ceph_timeout | int }} {{ ceph_name }} {{ ceph_state }} {{ ceph_awaited | join(' ') }}"
    stdin: "{{ lookup('file', 'await.sh') }}"
  register: ceph_waited
  changed_when: false
  failed_when: false

- name: Fail if the Ceph daemons are not {{ ceph_goal }}
  fail:
    msg: >-
      {{ ceph_timeout_messages[ceph_state] }}: {{ (ceph_waited.stdout_lines + ceph_waited.stderr_lines) | join('; ') }}. For details, run
      `kplay-ceph ceph health detail` on that host
  vars:
    ceph_timeout_messages:
      up: >-
        Ceph is not running on {{ inventory_hostname }} (see `{{ 'docker logs' if ceph_pattern == 'docker' else 'journalctl -u' }} NAME`)
      spare: >-
        Ceph cannot tolerate stopping {{ ceph_awaited | join(', ') }} on {{ inventory_hostname }}
        (to accept blocked volume I/O, pass -e ceph_outage=true)
      recovered: >-
        Ceph has not recovered within {{ ceph_timeout }} s (ceph_timeout) of the restart on {{ inventory_hostname }},
        so no other host is restarted
  when: ceph_waited is not skipped and ceph_waited.rc != 0

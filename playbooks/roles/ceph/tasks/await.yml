# Until ceph_state (await.sh) holds of ceph_awaited, daemons of this host.
- name: ask Ceph until its daemons are {{ ceph_state }}
  guard: none
  command:
    cmd: "{{ ceph_shell }} {{ ceph_timeout | int }} {{ ceph_name }} {{ ceph_state }} {{ ceph_awaited | join(' ') }}"
    stdin: "{{ lookup('file', 'await.sh') }}"
  register: ceph_waited
  changed_when: false
  failed_when: false

- name: stop where they are not {{ ceph_state }}
  fail:
    msg: "{{ ceph_timeout_messages[ceph_state] }}: {{ (ceph_waited.stdout_lines + ceph_waited.stderr_lines) | join('; ') }}. Look there: kplay-ceph ceph health detail"
  vars:
    ceph_timeout_messages:
      up: Ceph does not work on {{ inventory_hostname }} ({{ 'docker logs' if ceph_pattern == 'docker' else 'journalctl -u' }} NAME says why)
      spare: Ceph cannot spare {{ ceph_awaited | join(', ') }} of {{ inventory_hostname }} (-e ceph_outage=true consents to volumes that stand still)
      recovered: Ceph has not recovered {{ ceph_timeout }} s (ceph_timeout) after the turn of {{ inventory_hostname }}, so nobody else gets one
  when: ceph_waited is not skipped and ceph_waited.rc != 0

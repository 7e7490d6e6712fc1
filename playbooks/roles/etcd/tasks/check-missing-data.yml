# Distinguishes members that an interrupted bootstrap never started from members that have lost their data. A member that has ever run has
# published its client URLs, which its peers keep and serve even without a quorum. Changes nothing.
- name: List the etcd members through the peers that have data
  guard: none
  # With TLS the peer port offers HTTP/2, but responds only to HTTP/1.1.
  command: curl -sf -m 3 --noproxy '*' {{ '--http1.1 ' ~ etcd_credentials if etcd_tls | bool else '' }} {{ etcd_scheme }}://127.0.0.1:2380/members
  delegate_to: "{{ item }}"
  loop: "{{ etcd_with_data }}"
  run_once: true
  register: etcd_peers
  # A member that has just started contacts its peers before it responds.
  until: etcd_peers.rc == 0
  retries: 10
  delay: 1
  changed_when: false
  # The next task reports the unresponsive members. failed_when does not apply to the last retry.
  ignore_errors: true
  check_mode: false

- name: Check that every etcd member with data responds
  assert:
    that: etcd_unresponsive | length == 0
    fail_msg: >-
      {{ etcd_without | join(', ') }} has no data in {{ etcd_data_dir }} while {{ etcd_with_data | join(', ') }} has, and etcd on {{
      etcd_unresponsive | join(', ') }} does not respond, so a lost disk cannot be ruled out. Start etcd there ({{ 'docker start etcd' if
      etcd_variant == 'docker' else 'systemctl start etcd' }}), then run again. Nothing was changed.
  run_once: true
  vars:
    etcd_without: "{{ etcd_members | difference(etcd_with_data) }}"
    etcd_unresponsive: "{{ etcd_peers.results | rejectattr('rc', 'eq', 0) | map(attribute='item') | list }}"

- name: Check that no etcd member has lost its data
  assert:
    that:
      - etcd_without | intersect(etcd_took_part) | length == 0
      - etcd_without | difference(etcd_registered) | length == 0
    fail_msg: >-
      {{ etcd_without | join(', ') }} has no data in {{ etcd_data_dir }} while {{ etcd_with_data | join(', ') }} has: starting it could
      bootstrap a second cluster. {{ etcd_advice }} Nothing was changed.
  run_once: true
  vars:
    etcd_without: "{{ etcd_members | difference(etcd_with_data) }}"
    etcd_answers: "{{ etcd_peers.results | map(attribute='stdout') | map('from_json') | flatten }}"
    etcd_registered: "{{ etcd_answers | map(attribute='name', default='') | unique }}"
    etcd_took_part: "{{ etcd_answers | selectattr('clientURLs', 'defined') | map(attribute='name', default='') | unique }}"
    etcd_advice: >-
      {{ 'It is not a member yet: add it with scale-out.yaml.' if etcd_without | difference(etcd_registered) | length > 0
      else 'To recreate it: `kplay run etcd-replace.yaml -e member=' ~ etcd_without[0] ~ '`.' if etcd_with_data | length > etcd_members | length // 2
      else 'Too many are lost for a quorum: recover their data, or restore a snapshot with `kplay run etcd-restore.yaml`.' }}

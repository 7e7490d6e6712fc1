# Was the founding of this cluster cut off before these members ran, or did they lose their data? A member that ever took part has told the others where
# clients reach it, and they do not forget that. Each says it to its peers, even without a quorum. Asks, and changes nothing.
- name: ask those that have data who ever took part
  guard: none
  # Over TLS that port offers HTTP/2, and answers HTTP/1.1 only.
  command: curl -sf -m 3 --noproxy '*' {{ '--http1.1 ' ~ etcd_credentials if etcd_tls | bool else '' }} {{ etcd_scheme }}://127.0.0.1:2380/members
  delegate_to: "{{ item }}"
  loop: "{{ etcd_with_data }}"
  run_once: true
  register: etcd_peers
  # One that was started a moment ago looks for the others first.
  until: etcd_peers.rc == 0
  retries: 10
  delay: 1
  changed_when: false
  # Who is silent is told below; failed_when does not hold for the last try.
  ignore_errors: true
  check_mode: false

- name: refuse to guess
  assert:
    that: etcd_unresponsive | length == 0
    fail_msg: >-
      {{ etcd_without | join(', ') }} has no data in {{ etcd_data_dir }} while {{ etcd_with_data | join(', ') }} has, and etcd on {{ etcd_unresponsive | join(', ') }}
      does not say whether it ever had: start it there ({{ 'docker start etcd' if etcd_variant == 'docker' else 'systemctl start etcd' }}), then run again.
      Nothing was changed.
  run_once: true
  vars:
    etcd_without: "{{ etcd_members | difference(etcd_with_data) }}"
    etcd_unresponsive: "{{ etcd_peers.results | rejectattr('rc', 'eq', 0) | map(attribute='item') | list }}"

- name: refuse to give a member that lost its data to a cluster that runs
  assert:
    that:
      - etcd_without | intersect(etcd_took_part) | length == 0
      - etcd_without | difference(etcd_registered) | length == 0
    fail_msg: >-
      {{ etcd_without | join(', ') }} has no data in {{ etcd_data_dir }} while {{ etcd_with_data | join(', ') }} has: starting it could found a second cluster.
      Nothing was changed. {{ etcd_advice }}
  run_once: true
  vars:
    etcd_without: "{{ etcd_members | difference(etcd_with_data) }}"
    etcd_answers: "{{ etcd_peers.results | map(attribute='stdout') | map('from_json') | flatten }}"
    etcd_registered: "{{ etcd_answers | map(attribute='name', default='') | unique }}"
    etcd_took_part: "{{ etcd_answers | selectattr('clientURLs', 'defined') | map(attribute='name', default='') | unique }}"
    etcd_advice: >-
      {{ 'It is no member yet: scale-out.yaml lets it join.' if etcd_without | difference(etcd_registered) | length > 0
      else 'Make it anew: kplay run etcd-replace.yaml -e member=' ~ etcd_without[0] if etcd_with_data | length > etcd_members | length // 2
      else 'Too many are lost for a quorum: restore their data, or a snapshot on all members: kplay run etcd-restore.yaml' }}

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

- name: Check that no etcd member has lost its data
  assert:
    that: etcd_refusal == ''
    fail_msg: "{{ etcd_refusal }} Nothing was changed."
  run_once: true
  vars:
    etcd_start_command: "{{ 'docker start etcd' if etcd_variant == 'docker' else 'systemctl start etcd' }}"
    etcd_refusal: "{{ etcd_peers.results | kplay.cluster.bootstrap_refusal(etcd_members, etcd_data_dir, etcd_start_command) }}"

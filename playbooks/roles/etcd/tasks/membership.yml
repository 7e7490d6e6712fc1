# Lists the members through the member on etcd_source. With etcd_member_state, also brings the member etcd_name into
# that state (module etcd_member).
- name: "{{ 'Set the state of the etcd member to ' ~ etcd_member_state if etcd_member_state is defined else 'List the etcd members' }}"
  etcd_member:
    name: "{{ etcd_name if etcd_member_state is defined else omit }}"
    state: "{{ etcd_member_state | default('learner') }}"
    peer_urls: "{{ etcd_scheme ~ '://' ~ etcd_peer_host ~ ':2380' if etcd_member_state is defined else omit }}"
    endpoint: "{{ etcd_scheme }}://127.0.0.1:2379"
    ca: "{{ etcd_pki ~ '/ca.crt' if etcd_tls | bool else omit }}"
    cert: "{{ etcd_pki ~ '/healthcheck-client.crt' if etcd_tls | bool else omit }}"
    key: "{{ etcd_pki ~ '/healthcheck-client.key' if etcd_tls | bool else omit }}"
  delegate_to: "{{ etcd_source }}"
  register: etcd_membership
  failed_when: etcd_membership is failed and etcd_membership_required

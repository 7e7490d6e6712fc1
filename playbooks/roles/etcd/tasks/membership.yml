# Through the member etcd_source: who the members are, and with etcd_member_state what etcd_name, the one of this host, shall be (see the module etcd_member).
- name: "{{ 'make the member: ' ~ etcd_member_state if etcd_member_state is defined else 'ask who the members are' }}"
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

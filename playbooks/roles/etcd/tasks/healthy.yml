- name: Wait until the etcd member reports healthy
  guard: none
  command: "{{ etcdctl }} endpoint health"
  register: etcd_health
  until: etcd_health is succeeded
  retries: "{{ etcd_health_tries }}"
  delay: 1
  changed_when: false

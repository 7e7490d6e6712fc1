- name: write the certificate that clients see
  copy:
    content: "{{ lookup('file', registry_tls.cert) }}\n{{ lookup('file', registry_tls.key) }}\n"
    dest: "{{ registry_dir }}/given.pem"
    mode: '0600'
    validate: sh -c '[ "$(openssl x509 -in "$0" -noout -pubkey)" = "$(openssl pkey -in "$0" -pubout)" ]' %s
  no_log: true
  when: registry_tls | length > 0

- name: write who may push
  template:
    src: users.cfg.j2
    dest: "{{ registry_dir }}/users.cfg"
    mode: '0600'
  diff: false

- name: write what haproxy reads
  template:
    src: haproxy.cfg.j2
    dest: "{{ registry_dir }}/haproxy.cfg"
    mode: '0644'

- name: take pushes until garbage is collected
  copy:
    content: ''
    dest: "{{ registry_dir }}/refused"
    force: false
    mode: '0644'

- name: sum up what haproxy is to have read
  shell: cat {{ registry_dir }}/*.cfg {{ registry_dir }}/*.crt {{ registry_dir ~ '/given.pem' if registry_tls else '' }} 2>/dev/null | sha256sum | cut -c 1-16
  register: registry_config_checksum
  changed_when: false
  check_mode: false

- name: let haproxy tell it
  copy:
    content: "{{ registry_config_checksum.stdout }}"
    dest: "{{ registry_dir }}/mark"
    mode: '0644'

- name: run haproxy
  include_tasks: run-component.yml
  vars:
    component_name: haproxy-registry
    component_image: "{{ loadbalancer_haproxy_image }}"
    component_reads: ["{{ registry_dir }}", "{{ registry_sockets }}"]
    component_command: [haproxy, -W, -db, -f, "{{ registry_dir }}/users.cfg", -f, "{{ registry_dir }}/haproxy.cfg"]

- name: have haproxy read it
  include_tasks: reload-haproxy.yml
  when: not ansible_check_mode or 'works haproxy-registry' in registry_facts

- name: forget a certificate that clients see no more
  file:
    path: "{{ registry_dir }}/given.pem"
    state: absent
  when: registry_tls | length == 0

- name: hold the address
  include_role:
    name: loadbalancer
    tasks_from: keepalived
  vars:
    loadbalancer_dir: "{{ registry_dir }}"
    loadbalancer_keepalived_name: keepalived-registry
    loadbalancer_hosts: "{{ registry_hosts }}"
    loadbalancer_address: "{{ registry_address }}"
    loadbalancer_router_id: "{{ registry_router_id }}"
    loadbalancer_alive_port: "{{ registry_status_port }}"
    # A move breaks the pulls of that moment, so a host that is only busy keeps the address.
    loadbalancer_check_seconds: 10
    loadbalancer_advert_seconds: 1
    loadbalancer_has_duplicate_vip: "{{ registry_shares_address }}"
    component_pattern: "{{ registry_pattern if loadbalancer_keepalived_image else 'systemd' }}"
    component_unpacked: "{{ registry_unpacked }}"

- name: wait until the address answers
  uri:
    url: https://{{ registry_address }}:{{ registry_port }}/
    validate_certs: false
    use_proxy: false
    timeout: 3
  register: registry_response
  until: registry_response is succeeded
  retries: 30
  delay: 1

- name: Install the certificate from registry_tls
  copy:
    content: "{{ lookup('file', registry_tls.cert) }}\n{{ lookup('file', registry_tls.key) }}\n"
    dest: "{{ registry_dir }}/given.pem"
    mode: '0600'
    validate: sh -c '[ "$(openssl x509 -in "$0" -noout -pubkey)" = "$(openssl pkey -in "$0" -pubout)" ]' %s
  no_log: true
  when: registry_tls | length > 0

- name: Write the registry's user list
  template:
    src: users.cfg.j2
    dest: "{{ registry_dir }}/users.cfg"
    mode: '0600'
  diff: false

- name: Write the registry's HAProxy configuration
  template:
    src: haproxy.cfg.j2
    dest: "{{ registry_dir }}/haproxy.cfg"
    mode: '0644'

- name: Create the empty list of blocked HTTP methods
  copy:
    content: ''
    dest: "{{ registry_dir }}/refused"
    force: false
    mode: '0644'

- name: Compute the checksum of HAProxy's files
  shell: >-
    cat {{ registry_dir }}/*.cfg {{ registry_dir }}/*.crt {{ registry_dir ~ '/given.pem' if registry_tls
    else '' }} 2>/dev/null | sha256sum | cut -c 1-16
  register: registry_config_checksum
  changed_when: false
  check_mode: false

- name: Write the checksum that HAProxy reports once loaded
  copy:
    content: "{{ registry_config_checksum.stdout }}"
    dest: "{{ registry_dir }}/mark"
    mode: '0644'

- name: Run HAProxy for the registry
  include_tasks: run-component.yml
  vars:
    component_name: haproxy-registry
    component_image: "{{ loadbalancer_haproxy_image }}"
    component_reads: ["{{ registry_dir }}", "{{ registry_sockets }}"]
    component_command: [haproxy, -W, -db, -f, "{{ registry_dir }}/users.cfg", -f, "{{ registry_dir }}/haproxy.cfg"]

- name: Load the registry's HAProxy configuration
  include_tasks: reload-haproxy.yml
  when: not ansible_check_mode or 'works haproxy-registry' in registry_facts

- name: Delete the certificate of a former registry_tls
  file:
    path: "{{ registry_dir }}/given.pem"
    state: absent
  when: registry_tls | length == 0

- name: Configure the registry VIP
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
    # A failover breaks pulls in progress, so a host that is merely busy keeps the VIP.
    loadbalancer_check_seconds: 10
    loadbalancer_advert_seconds: 1
    loadbalancer_has_duplicate_vip: "{{ registry_shares_address }}"
    component_pattern: "{{ registry_pattern if loadbalancer_keepalived_image else 'systemd' }}"
    component_unpacked: "{{ registry_unpacked }}"

- name: Wait until the registry responds at its VIP
  uri:
    url: https://{{ registry_address }}:{{ registry_port }}/
    validate_certs: false
    use_proxy: false
    timeout: 3
  register: registry_response
  until: registry_response is succeeded
  retries: 30
  delay: 1

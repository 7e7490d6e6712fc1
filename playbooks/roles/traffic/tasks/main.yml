- name: Create the load balancer's directory
  file:
    path: "{{ traffic_dir }}"
    state: directory
    mode: '0755'

- name: Write the load balancer's HAProxy configuration
  copy:
    content: "{{ traffic_config }}  http-request return status 200 content-type text/plain string {{ traffic_config_hash }}
      if { path /read }\n"
    dest: "{{ traffic_dir }}/haproxy.cfg"
    mode: '0644'

- name: Query which configuration HAProxy has loaded
  uri:
    url: http://127.0.0.1:{{ traffic_status_port }}/read
    return_content: true
    timeout: 10
  register: traffic_loaded
  failed_when: false
  check_mode: false

- name: Run HAProxy for the load balancer
  include_role:
    name: component
  vars:
    component_name: haproxy-{{ traffic_name }}
    component_force_restart: "{{ traffic_loaded.status != 200 }}"
    component_pattern: "{{ traffic_pattern }}"
    component_unpacked: "{{ traffic_unpacked }}"
    component_image: "{{ loadbalancer_haproxy_image }}"
    component_reads: ["{{ traffic_dir }}"]
    component_as_root: true
    component_command: ["{{ kube_programs.haproxy }}", -W, -db, -f, "{{ traffic_dir }}/haproxy.cfg"]

- name: Load the new HAProxy configuration
  include_tasks: reload.yml
  when: not ansible_check_mode

- name: Configure the load balancer's VIP
  include_role:
    name: loadbalancer
    tasks_from: keepalived
  vars:
    loadbalancer_dir: "{{ traffic_dir }}"
    loadbalancer_keepalived_name: keepalived-{{ traffic_name }}
    loadbalancer_hosts: "{{ traffic_hosts }}"
    loadbalancer_address: "{{ traffic_address }}"
    loadbalancer_router_id: "{{ traffic_router_id }}"
    loadbalancer_alive_port: "{{ traffic_status_port }}"
    loadbalancer_has_duplicate_vip: false
    component_pattern: "{{ traffic_pattern if loadbalancer_keepalived_image else 'systemd' }}"
    component_unpacked: "{{ traffic_unpacked }}"
  when: traffic_address != ''

- name: Remove keepalived if there is no VIP
  include_tasks: remove-components.yml
  vars:
    traffic_removed_components: ["keepalived-{{ traffic_name }}"]
  when: traffic_address == ''

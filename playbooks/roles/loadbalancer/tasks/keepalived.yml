# keepalived assigns the VIP loadbalancer_address to one of loadbalancer_hosts. Other load balancers (role traffic) run their own instance.
- name: Configure {{ loadbalancer_keepalived_name }}
  import_tasks: keepalived-conf.yml

- name: Install keepalived
  include_role:
    name: host
    tasks_from: packages
  vars:
    host_programs: [keepalived, curl]
  when: not loadbalancer_keepalived_image

- name: Run {{ loadbalancer_keepalived_name }}
  include_role:
    name: component
  vars:
    component_name: "{{ loadbalancer_keepalived_name }}"
    component_before_api: true
    # A starting keepalived releases the VIP.
    component_force_restart: "{{ loadbalancer_keepalived_name in component_unhealthy or loadbalancer_has_duplicate_vip }}"
    component_image: "{{ loadbalancer_keepalived_image }}"
    component_capabilities: [NET_ADMIN, NET_RAW, NET_BROADCAST]
    component_reads: ["{{ loadbalancer_dir }}"]
    component_scratch: [/run]
    component_command: >-
      {{ ['keepalived' if component_image else '/usr/sbin/keepalived', '--dont-fork', '--log-console', '--vrrp', '-f', loadbalancer_dir ~ '/keepalived.conf']
      + loadbalancer_pid_files }}
    component_config: "{{ lookup('template', 'keepalived.conf.j2') }}"

# keepalived first: another balancer takes the address, and open connections are let go of with their haproxy.
- name: stop
  include_tasks: remove-components.yml
  vars:
    traffic_removed_components: ["keepalived-{{ traffic_name }}", "haproxy-{{ traffic_name }}"]

- name: forget it
  file:
    path: "{{ item }}"
    state: absent
  loop: ["{{ traffic_dir }}", "{{ traffic_unpacked }}", "/run/kplay.haproxy-{{ traffic_name }}", "/run/kplay.keepalived-{{ traffic_name }}"]

# keepalived stops first, so that the VIP fails over before HAProxy closes the open connections.
- name: Stop keepalived and HAProxy
  include_tasks: remove-components.yml
  vars:
    traffic_removed_components: ["keepalived-{{ traffic_name }}", "haproxy-{{ traffic_name }}"]

- name: Delete the load balancer's files
  file:
    path: "{{ item }}"
    state: absent
  loop:
    - "{{ traffic_dir }}"
    - "{{ traffic_unpacked }}"
    - "/run/kplay.haproxy-{{ traffic_name }}"
    - "/run/kplay.keepalived-{{ traffic_name }}"

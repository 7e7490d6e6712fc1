# HAProxy reports which configuration it has loaded, so this also repairs a run that was interrupted before the reload.
- name: Reload the load balancer's HAProxy
  include_role:
    name: component
    tasks_from: reload
  vars:
    component_file: "{{ traffic_dir }}/haproxy.cfg"
  when: traffic_loaded.status | default(0) == 200 and traffic_loaded.content != traffic_config_hash

- name: Wait until HAProxy has loaded its configuration
  uri:
    url: http://127.0.0.1:{{ traffic_status_port }}/read
    return_content: true
  register: traffic_loaded
  until: traffic_loaded.content | default('') == traffic_config_hash
  retries: 30
  delay: 1

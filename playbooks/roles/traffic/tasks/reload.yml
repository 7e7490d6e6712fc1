# haproxy says itself what it has read: a run may have been cut off between writing and this.
- name: have haproxy read its file again
  include_role:
    name: component
    tasks_from: reload
  vars:
    component_file: "{{ traffic_dir }}/haproxy.cfg"
  when: traffic_loaded.status | default(0) == 200 and traffic_loaded.content != traffic_config_hash

- name: make sure that it has
  uri:
    url: http://127.0.0.1:{{ traffic_status_port }}/read
    return_content: true
  register: traffic_loaded
  until: traffic_loaded.content | default('') == traffic_config_hash
  retries: 30
  delay: 1

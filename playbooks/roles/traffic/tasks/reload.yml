# haproxy says itself what it has read: a run may have been cut off between writing and this.
- name: have haproxy read its file again
  include_role:
    name: component
    tasks_from: reload
  vars:
    component_file: "{{ traffic_dir }}/haproxy.cfg"
  when: traffic_read.status | default(0) == 200 and traffic_read.content != traffic_mark

- name: make sure that it has
  uri:
    url: http://127.0.0.1:{{ traffic_status_port }}/read
    return_content: true
  register: traffic_read
  until: traffic_read.content | default('') == traffic_mark
  retries: 30
  delay: 1

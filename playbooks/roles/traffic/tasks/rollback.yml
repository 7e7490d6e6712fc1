- name: Restore the load balancer's previous configuration
  when: traffic_previous_config != ''
  block:
    - name: Write the previous HAProxy configuration
      copy:
        content: "{{ traffic_previous_config }}"
        dest: "{{ traffic_dir }}/haproxy.cfg"
        mode: '0644'

    - name: Load the previous HAProxy configuration
      include_tasks: reload.yml
      vars:
        traffic_config_hash: "{{ traffic_previous_config | regex_findall('string ([0-9a-f]+) if') | last }}"

    # Clusters that regain traffic through a rollback are not checked.
    - name: Skip the health check after the rollback
      set_fact:
        traffic_is_rolled_back: true

- name: Fail if there is no configuration to roll back to
  fail:
    msg: "Cannot roll back: this load balancer is new and has no previous configuration. Fix the error above, then run again"
  when: traffic_previous_config == ''

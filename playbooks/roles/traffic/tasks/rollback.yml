- name: go back to what the balancer did before
  when: traffic_previous_config != ''
  block:
    - name: write what haproxy read before
      copy:
        content: "{{ traffic_previous_config }}"
        dest: "{{ traffic_dir }}/haproxy.cfg"
        mode: '0644'

    - name: have haproxy read it
      include_tasks: reload.yml
      vars:
        traffic_config_hash: "{{ traffic_previous_config | regex_findall('string ([0-9a-f]+) if') | last }}"

    # Whoever gets more by this is not on trial.
    - name: watch nobody
      set_fact:
        traffic_is_rolled_back: true

- name: say that nothing was there before
  fail:
    msg: there was no balancer to go back to
  when: traffic_previous_config == ''

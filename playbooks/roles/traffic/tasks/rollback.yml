- name: go back to what the balancer did before
  when: traffic_before != ''
  block:
    - name: write what haproxy read before
      copy:
        content: "{{ traffic_before }}"
        dest: "{{ traffic_dir }}/haproxy.cfg"
        mode: '0644'

    - name: have haproxy read it
      include_tasks: reload.yml
      vars:
        traffic_mark: "{{ traffic_before | regex_findall('string ([0-9a-f]+) if') | last }}"

    # Whoever gets more by this is not on trial.
    - name: watch nobody
      set_fact:
        traffic_is_back: true

- name: say that nothing was there before
  fail:
    msg: there was no balancer to go back to
  when: traffic_before == ''

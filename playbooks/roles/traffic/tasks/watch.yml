# What haproxy counts, it counts since it has read its file.
- name: watch those whose part has grown
  when: traffic_before != '' and traffic_gainers | length > 0 and traffic_is_back is undefined
  block:
    - name: watch {{ traffic_gainers | join(', ') }} for {{ traffic_soak }} s
      guard: none
      script: watch.sh {{ traffic_status_port }} {{ traffic_soak }} {{ traffic_errors_percent }} {{ traffic_gainers | product(traffic_ports) | map('join', '-') | join(' ') }}
      register: traffic_seen
      failed_when: false
      changed_when: false

    - name: make sure that they answer well
      assert:
        that: traffic_seen.rc == 0
        fail_msg: "{{ traffic_gainers | join(', ') }} answers badly: {{ traffic_seen.stdout | trim }}. The weights go back to {{ traffic_said_before }}"
        success_msg: "{{ traffic_gainers | join(', ') }} answers well: {{ traffic_seen.stdout | trim }}"

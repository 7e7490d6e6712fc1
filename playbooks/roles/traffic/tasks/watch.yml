# What haproxy counts, it counts since it has read its file.
- name: watch those whose part has grown
  when: traffic_previous_config != '' and traffic_growing_clusters | length > 0 and traffic_is_rolled_back is undefined
  block:
    - name: watch {{ traffic_growing_clusters | join(', ') }} for {{ traffic_soak }} s
      guard: none
      script: watch.sh {{ traffic_status_port }} {{ traffic_soak }} {{ traffic_errors_percent }} {{ traffic_growing_clusters | product(traffic_ports) | map('join', '-') | join(' ') }}
      register: traffic_watch
      failed_when: false
      changed_when: false

    - name: make sure that they answer well
      assert:
        that: traffic_watch.rc == 0
        fail_msg: "{{ traffic_growing_clusters | join(', ') }} answers badly: {{ traffic_watch.stdout | trim }}. The weights go back to {{ traffic_previous_weights_text }}"
        success_msg: "{{ traffic_growing_clusters | join(', ') }} answers well: {{ traffic_watch.stdout | trim }}"

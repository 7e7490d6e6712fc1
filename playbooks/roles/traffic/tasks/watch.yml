# HAProxy's counters start at its last reload.
- name: Monitor the clusters that get more traffic
  when: traffic_previous_config != '' and traffic_growing_clusters | length > 0 and traffic_is_rolled_back is undefined
  block:
    - name: Monitor {{ traffic_growing_clusters | join(', ') }} for {{ traffic_soak }} s
      guard: none
      script: >-
        watch.sh {{ traffic_status_port }} {{ traffic_soak }} {{ traffic_errors_percent }} {{ traffic_growing_clusters
        | product(traffic_ports) | map('join', '-') | join(' ') }}
      register: traffic_watch
      failed_when: false
      changed_when: false

    - name: Check that the clusters with more traffic are healthy
      assert:
        that: traffic_watch.rc == 0
        fail_msg: >-
          {{ traffic_growing_clusters | join(', ') }} is unhealthy: {{ traffic_watch.stdout | trim }}. Rolling back to the weights
          {{ traffic_previous_weights_text }}
        success_msg: "{{ traffic_growing_clusters | join(', ') }} is healthy: {{ traffic_watch.stdout | trim }}"

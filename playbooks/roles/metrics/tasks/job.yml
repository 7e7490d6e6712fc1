# Records that metrics_job ended with metrics_exit_code. An unreachable server is not an error: if no server gets the result, the alert for
# a missing job fires.
- name: Record the job's result on the Prometheus servers
  shell: |
    cd {{ metrics_textfiles }} || exit
    cat >{{ metrics_job }}.new <<END || exit
    kplay_{{ metrics_job }}_timestamp_seconds $(date +%s)
    kplay_{{ metrics_job }}_exit_code {{ metrics_exit_code | int }}
    END
    chmod 644 {{ metrics_job }}.new && mv {{ metrics_job }}.new {{ metrics_job }}.prom
  args:
    removes: "{{ metrics_textfiles }}"
  delegate_to: "{{ item }}"
  loop: "{{ metrics_servers }}"
  guard: none
  changed_when: false
  ignore_errors: true
  ignore_unreachable: true

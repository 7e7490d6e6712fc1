# metrics_job has ended with metrics_exit_code. It does not fail for a server that cannot be told: if none is, the job is missed, which is an alert.
- name: note the end of the job on the servers of metrics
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

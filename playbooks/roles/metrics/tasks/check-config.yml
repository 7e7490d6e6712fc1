# Uses promtool and amtool of the versions to be installed. Check mode unpacks no image, so it can only use versions that the host has.
- name: Unpack the Prometheus and Alertmanager images
  include_role:
    name: component
    tasks_from: pull
  loop: [prometheus, alertmanager]
  loop_control:
    loop_var: metrics_name
  vars:
    component_name: kplay-{{ metrics_name }}
    component_image: "{{ metrics_programs[metrics_name].image }}"
    component_pattern: systemd
    component_unpacked: "{{ metrics_unpacked }}"

- name: Render the alerting rules
  set_fact:
    metrics_rule_texts:
      rules.yml: "{{ lookup('template', 'rules.yml.j2') }}"
      own-rules.yml: "{{ metrics_own_rules | to_nice_yaml(indent=2) }}"

- name: Render the Prometheus and Alertmanager configuration
  set_fact:
    metrics_configs:
      prometheus: >-
        {{ lookup('template', 'prometheus.yml.j2') | from_yaml | combine(metrics_prometheus_config, recursive=true, list_merge='append')
        | to_nice_yaml(indent=2) }}
      alertmanager: >-
        {{ lookup('template', 'alertmanager.yml.j2') | from_yaml | combine(metrics_alertmanager_config, recursive=true)
        | to_nice_yaml(indent=2) }}
  no_log: true

- name: Run promtool and amtool on the rules and configuration
  shell:
    cmd: |
      cd {{ (metrics_unpacked ~ '/' ~ metrics_programs[item.of].image | basename) | quote }} || exit 0
      file=$(mktemp {{ item.name }}.XXXXXX) || exit
      trap 'rm "$file"' EXIT
      cat >"$file" && PATH=$PATH:/usr/sbin:/bin chroot . {{ item.tool }} "/$file" 2>&1
    stdin: "{{ metrics_rule_texts[item.name ~ '.yml'] | default(metrics_configs[item.of]) }}"
  loop:
    - { name: rules, of: prometheus, tool: promtool check rules }
    - { name: own-rules, of: prometheus, tool: promtool check rules }
    - { name: prometheus, of: prometheus, tool: promtool check config --syntax-only }
    - { name: alertmanager, of: alertmanager, tool: amtool check-config }
  register: metrics_config_checks
  changed_when: false
  failed_when: false
  check_mode: false
  no_log: true

# URLs are redacted, because a receiver's URL often contains its secret.
- name: Check that the rules and configuration are valid
  assert:
    that: metrics_config_errors == []
    fail_msg: >-
      {{ metrics_config_errors | join(' ') | regex_replace('://[^"]+', '://…') | regex_replace('\s+', ' ') }}. Correct the rules or the
      configuration in the inventory. The running configuration was not changed
    quiet: true
  vars:
    metrics_config_errors: "{{ metrics_config_checks.results | rejectattr('rc', 'eq', 0) | map(attribute='stdout') | list }}"

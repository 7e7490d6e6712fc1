# HAProxy reports which configuration it has loaded, so this also repairs a run that was interrupted before the reload.
- name: Check whether the registry's HAProxy has loaded its configuration
  shell: &unread |
    read=$(curl --silent --show-error --noproxy '*' --max-time 10 --retry 20 --retry-delay 1 --retry-connrefused {{ registry_status }}/read) || exit
    if [ -s {{ registry_dir }}/refused ]; then due=closed; else due=$(cat {{ registry_dir }}/mark); fi
    [ "$read" = "$due" ] || echo unread
  register: registry_reload_check
  changed_when: registry_reload_check.stdout != ''
  check_mode: false

- name: Reload the registry's HAProxy if it is outdated
  when: registry_reload_check is changed and not ansible_check_mode
  block:
    - name: Send the reload signal to the registry's HAProxy
      include_role:
        name: component
        tasks_from: reload
      vars:
        component_file: "{{ registry_dir }}/haproxy.cfg"

    - name: Wait until the registry's HAProxy has loaded its configuration
      shell: *unread
      register: registry_response
      until: registry_response is succeeded and registry_response.stdout == ''
      retries: 20
      delay: 1
      changed_when: false

# Asks, and changes nothing. What does not answer is a part of the answer: each host is reached for once, and only those that were are asked more.
- name: see what there is
  guard: none
  script: probe.sh {{ status_asked | map('quote') | join(' ') }} {{ status_components.keys() | join(' ') }}
  register: status_look
  vars:
    status_asked:
      - "{{ status_etcd_url if status_is_member else '-' }}"
      - "{{ 'https://127.0.0.1:' ~ kube_api_port if status_is_master else '-' }}"
      - "{{ kube_vip or '-' }}"
      - "{{ kube_pki }}"
      - "{{ etcd_data_dir | default('/var/etcd/data') }}"
  timeout: 12
  changed_when: false
  ignore_errors: true
  ignore_unreachable: true
  check_mode: false

- name: see how long certificates are good for
  certificate_info:
    paths: "{{ status_certificates }}"
  register: status_certificate
  timeout: 5
  ignore_errors: true
  ignore_unreachable: true
  check_mode: false
  when: status_is_heard

- name: ask a master what the nodes say, and the next one when it does not
  include_tasks: nodes.yml
  loop: "{{ status_serving.split() or groups['masters'] | default([]) | difference(ansible_play_hosts_all) }}"
  loop_control:
    loop_var: status_master
  vars:
    status_serving: >-
      {% for host in groups['masters'] | default([]) if (hostvars[host].status_look | default({})).stdout | default('') is search('(?m)^ready 200') %}{{ host }} {% endfor %}

- name: know what that says of the host
  set_fact:
    status_heard:
      row: "{{ status_row }}"
      odd: "{{ lookup('template', 'odd.j2').splitlines() | map('trim') | select | list }}"
      is_heard: "{{ status_is_heard }}"
      is_bare: "{{ status_is_bare }}"
      found: "{{ status_found | map(attribute=1) | list }}"
      holds: "{{ status_holds }}"
      serves: "{{ status_api_answers == '200' }}"
      errors: "{{ status_etcd_says.errors | default([]) }}"
      leader: "{{ status_etcd_leader }}"
      cluster: "{{ (status_etcd_says.header | default({})).cluster_id | default('') }}"
      members: "{{ status_members }}"
      peers: "{{ status_peers }}"

- name: status
  debug:
    msg: "{{ lookup('template', 'status.j2').splitlines() | map('regex_replace', ' +$', '') | list }}"
  run_once: true

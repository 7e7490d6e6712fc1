- name: Check host_firewall
  assert:
    that: host_firewall in ['keep', 'open']
    fail_msg: host_firewall must be open or keep, not "{{ host_firewall }}"
    quiet: true

- name: Read the rules of ufw and firewalld
  shell: "{{ lookup('template', 'firewall.sh.j2') }}"
  guard: none
  register: host_firewall_probe
  changed_when: false
  check_mode: false
  when: host_firewall == 'open'

# One text, because every host reads it: a list or dict would be templated again item by item.
- name: List the addresses of the cluster's hosts
  set_fact:
    host_cluster_members: >-
      {% for group, hosts in host_firewall_groups.items() %}{% for host in hosts %}
      {{ group }},{{ host }},{{ hostvars[host].node_address | default(hostvars[host].ansible_host | default(host)) }}{% endfor %}{% endfor %}
  run_once: true

# On stdin: the rules of a large cluster exceed the limit of one argument.
- name: Update the cluster's firewall rules
  command:
    cmd: sh -e
    stdin: "PATH=$PATH:/usr/sbin:/sbin\n{{ host_firewall_commands | join('\n') }}"
  guard: none
  vars:
    host_firewall_commands: "{{ host_firewall_probe.stdout | kplay.cluster.firewall_commands(inventory_hostname, host_cluster_network) }}"
  when:
    - host_firewall_probe.stdout | default('') != ''
    - host_firewall_commands | length > 0

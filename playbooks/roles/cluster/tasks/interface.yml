# The default of node_interface. With kube_defaults 1 it is eth0 on hosts that have one, because running clusters depend on that.
- name: Find the interface that has the host's cluster address
  guard: none
  shell: |
    {% if not kube_upstream %}
    [ ! -e /sys/class/net/eth0 ] || { echo eth0; exit; }
    {% endif %}
    PATH=$PATH:/usr/sbin:/sbin
    ip -4 -o address show to {{ node_address | quote }}/32 | awk '{ print $2; exit }' | grep . && exit
    echo {{ ('no interface has the address ' ~ node_address ~ ': set node_address to the address of the host in the cluster network') | quote }} >&2
    exit 1
  register: cluster_interface_probe
  changed_when: false
  check_mode: false
  when: node_interface == ''

- name: Record the interface that has the host's cluster address
  set_fact:
    cluster_interface: "{{ cluster_interface_probe.stdout }}"
  when: node_interface == ''

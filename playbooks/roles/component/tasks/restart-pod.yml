- name: end what is left of {{ component_name }}
  shell: |
    {{ lookup('template', 'own-pids.sh.j2') }}
    kill -KILL $(own {{ component_name }} {{ component_name }}d)
  failed_when: false
  changed_when: false

# A kubelet starts what keeps ending later and later, after five minutes in the end, until it is started anew itself. Pods outlive that.
- name: have the kubelet start {{ component_name }} now
  systemd:
    name: kubelet
    state: restarted

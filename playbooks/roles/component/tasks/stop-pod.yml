# Without the API, which may be away. Until somebody starts the kubelet again, nobody starts {{ component_name }}.
- name: stop who would start it again
  systemd:
    name: "{{ item }}"
    state: stopped
  loop: [kube-checkpoints, kubelet]

- name: end it
  shell: |
    {{ lookup('template', 'own-pids.sh.j2') }}
    while kill $(own {{ component_name }}) 2>/dev/null; do sleep 1; done

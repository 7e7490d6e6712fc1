# Stops a self-hosted component without the API, which may be down. The component stays stopped until the kubelet is started again.
- name: Stop the kubelet and the checkpoint service
  systemd:
    name: "{{ item }}"
    state: stopped
  loop: [kube-checkpoints, kubelet]

- name: Terminate {{ component_name }}
  shell: |
    {{ lookup('template', 'own-pids.sh.j2') }}
    while kill $(own {{ component_name }}) 2>/dev/null; do sleep 1; done

- name: Kill the remaining processes of {{ component_name }}
  shell: |
    {{ lookup('template', 'own-pids.sh.j2') }}
    kill -KILL $(own {{ component_name }} {{ component_name }}d)
  failed_when: false
  changed_when: false

# The kubelet's crash loop backoff grows to five minutes, and only a restart of the kubelet resets it. Pods keep running meanwhile.
- name: Restart the kubelet to reset the backoff of {{ component_name }}
  systemd:
    name: kubelet
    state: restarted

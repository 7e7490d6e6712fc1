# A kubelet's own pod has the uid that its file says, or one that only the kubelet knows.
- name: know which pod it is
  guard: none
  shell: ls -d /var/log/pods/kube-system_{{ component_name }}-*_* 2>/dev/null | sed 's/.*_//'
  register: component_pods
  changed_when: false
  check_mode: false

- name: remove it
  file:
    path: "{{ kube_dir }}/manifests/{{ component_name }}.yaml"
    state: absent

# A kubelet that was just started may look for the pod's volumes for two minutes first.
- name: wait until it has ended
  wait_for:
    path: /var/lib/kubelet/pods/{{ item }}
    state: absent
    timeout: 300
  loop: "{{ component_pods.stdout_lines }}"

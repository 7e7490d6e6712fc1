# A pod that somebody else wrote. Its file is left as it is while it says what is wanted, and nothing is started anew.
- name: see what the kubelet is told of {{ component_name }}
  slurp:
    src: "{{ kube_dir }}/manifests/{{ component_name }}.yaml"
  register: component_current_manifest
  failed_when: false
  check_mode: false

- name: start anew what does not work
  include_tasks: restart-pod.yml
  when: component_force_restart

- name: run another {{ component_name }}
  when: component_current_manifest.content | default('') | b64decode | from_yaml not in [component_adopted, component_adopted_pod]
  block:
    - name: pull its image
      guard: none
      shell: |
        ! command -v crictl >/dev/null || exec crictl pull {{ component_adopted_image }}
        exec ctr --namespace k8s.io images pull --hosts-dir /etc/containerd/certs.d {{ component_adopted_image }}

    - name: write its pod
      copy:
        content: "{{ component_adopted_pod | to_nice_yaml(indent=2) }}"
        dest: "{{ kube_dir }}/manifests/{{ component_name }}.yaml"
      register: component_run

    - name: wait until the kubelet runs it
      wait_for:
        path: /var/lib/kubelet/pods/{{ component_adopted_uid }}/containers/{{ component_original_container.name }}
        timeout: 300
        msg: the kubelet of {{ inventory_hostname }} does not run {{ component_name }} (journalctl -u kubelet there)

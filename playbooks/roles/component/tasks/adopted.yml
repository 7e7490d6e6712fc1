# A static pod that another installer wrote. While its manifest has the desired image and flags, it is neither rewritten nor restarted.
- name: Read the manifest of {{ component_name }}
  slurp:
    src: "{{ kube_dir }}/manifests/{{ component_name }}.yaml"
  register: component_current_manifest
  failed_when: false
  check_mode: false

- name: Restart the unhealthy pod of {{ component_name }}
  include_tasks: restart-pod.yml
  when: component_force_restart

- name: Update the static pod of {{ component_name }}
  when: component_current_manifest.content | default('') | b64decode | from_yaml not in [component_adopted, component_adopted_pod]
  block:
    - name: Pull the image of {{ component_name }}
      guard: none
      shell: |
        ! command -v crictl >/dev/null || exec crictl pull {{ component_adopted_image }}
        exec ctr --namespace k8s.io images pull --hosts-dir /etc/containerd/certs.d {{ component_adopted_image }}

    - name: Write the manifest of {{ component_name }}
      copy:
        content: "{{ component_adopted_pod | to_nice_yaml(indent=2) }}"
        dest: "{{ kube_dir }}/manifests/{{ component_name }}.yaml"
      register: component_run

    - name: Wait until the kubelet runs {{ component_name }}
      wait_for:
        path: /var/lib/kubelet/pods/{{ component_adopted_uid }}/containers/{{ component_original_container.name }}
        timeout: 300
        msg: The kubelet on {{ inventory_hostname }} has not started {{ component_name }}. Run `journalctl -u kubelet` on that host.

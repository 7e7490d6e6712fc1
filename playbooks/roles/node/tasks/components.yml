# Runs the kubelet and kube-proxy at kube_release. A running kubelet is restarted last: right after a start it would spend two minutes
# looking for the volumes of a pod that is being removed.
- name: Start the kubelet on a new node
  include_tasks: kubelet.yml
  when: node_running_version | default('') == ''

- name: Run kube-proxy without a guard, as connections survive a restart
  guard: none
  when: "'proxy' in kube_layers"
  block:
    - name: Write the configuration of kube-proxy
      template:
        src: kube-proxy.yaml.j2
        dest: "{{ kube_dir }}/kube-proxy.yaml"
        mode: '0644'

    - name: Run kube-proxy
      include_role:
        name: component
      vars:
        component_name: kube-proxy
        component_image: "{{ kube_images['kube-proxy'] }}"
        component_privileged: true
        component_env: "{{ kube_client_env }}"
        component_reads: ["{{ kube_dir }}", /lib/modules]
        component_command: ["{{ kube_programs['kube-proxy'] }}", "--config={{ kube_dir }}/kube-proxy.yaml"]
        component_config: "{{ lookup('template', 'kube-proxy.yaml.j2', template_vars={'node_name': component_node}) }}"

- name: Reconcile the kubelet on a registered node
  include_tasks: kubelet.yml
  when: node_running_version | default('') != ''

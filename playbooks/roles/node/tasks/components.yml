# The kubelet and kube-proxy of kube_release, as the templates say. A kubelet that runs comes last: one that was just started would look for the
# volumes of a pod that is given up meanwhile, for two minutes.
- name: run the kubelet
  include_tasks: kubelet.yml
  when: node_running_version | default('') == ''

- name: connections outlive it
  guard: none
  when: "'proxy' in kube_layers"
  block:
    - name: write what kube-proxy reads
      template:
        src: kube-proxy.yaml.j2
        dest: "{{ kube_dir }}/kube-proxy.yaml"
        mode: '0644'

    - name: run kube-proxy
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

- name: run the kubelet as it is wanted now
  include_tasks: kubelet.yml
  when: node_running_version | default('') != ''

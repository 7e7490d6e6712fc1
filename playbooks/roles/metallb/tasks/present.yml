- name: Download MetalLB's manifest
  include_role:
    name: artifacts
    tasks_from: file
  vars:
    artifacts_file: metallb-manifest
    artifacts_version: "{{ kube_versions.metallb }}"

# In check mode a new manifest has not been downloaded.
- name: Deploy MetalLB
  run_once: true
  when: not (ansible_check_mode and artifacts_downloaded is changed)
  block:
    - name: Read MetalLB's manifest
      slurp:
        src: "{{ artifacts_downloaded.path }}/metallb-manifest"
      register: metallb_manifest

    # A node that is down would keep the speakers from becoming ready.
    - name: Apply MetalLB's manifest
      k8s_set:
        name: metallb
        definition: >-
          {{ metallb_manifest.content | b64decode | from_yaml_all | list
          | kplay.cluster.metallb_objects(metallb_controller_image, metallb_speaker_image) }}
        wait: false
      register: metallb_applied
      delegate_to: "{{ cluster_master }}"

    - name: Wait until MetalLB's controller is available
      k8s_info:
        api_version: apps/v1
        kind: Deployment
        name: controller
        namespace: metallb-system
        wait: true
        wait_sleep: 1
        wait_timeout: 300
      delegate_to: "{{ cluster_master }}"
      when: not ansible_check_mode

    # A new controller issues the certificate of its webhook after it has started, and the kubelet may take a minute to mount it.
    - name: Apply MetalLB's address pool and advertisement
      k8s_set:
        name: metallb-config
        namespace: metallb-system
        template: config.yaml.j2
      register: metallb_configured
      until: metallb_configured is succeeded or metallb_configured.msg is not search('failed calling webhook|conversion webhook')
      retries: 90
      delay: 2
      delegate_to: "{{ cluster_master }}"
      when: not (ansible_check_mode and metallb_applied is changed)

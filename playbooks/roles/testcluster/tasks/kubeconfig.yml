- name: Connect to the test cluster from the controller
  become: false
  block:
    - name: Create the kubeconfig directory
      file:
        path: "{{ testcluster_config | dirname }}"
        state: directory

    - name: Write the test cluster's kubeconfig
      template:
        src: kubeconfig.j2
        dest: "{{ testcluster_config }}"
        mode: '0600'
      diff: false

    # After an image change, the pod stays Ready until its containers restart.
    - name: Wait until the test cluster's API reports kube_version
      uri:
        url: "{{ testcluster_server }}/version"
        validate_certs: false
        return_content: true
        timeout: 5
      register: testcluster_version
      until: (testcluster_version.json | default({})).gitVersion | default('') == 'v' ~ kube_version
      retries: "{{ testcluster_timeout // 2 }}"
      delay: 2

    # The controller manager creates it, and no pod is admitted before that.
    - name: Wait for the test cluster's default ServiceAccount
      k8s_info:
        kind: ServiceAccount
        name: default
        namespace: default
        kubeconfig: "{{ testcluster_config }}"
      register: testcluster_account
      until: testcluster_account.resources | default([]) | length > 0
      retries: 30
      delay: 2

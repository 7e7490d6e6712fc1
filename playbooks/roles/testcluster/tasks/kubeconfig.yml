- name: on the controller
  become: false
  block:
    - name: make a folder for its kubeconfig
      file:
        path: "{{ testcluster_config | dirname }}"
        state: directory

    - name: write its kubeconfig
      template:
        src: kubeconfig.j2
        dest: "{{ testcluster_config }}"
        mode: '0600'
      diff: false

    # A pod is ready until its containers are started anew with other images.
    - name: wait until its API answers, in the version that is wanted
      uri:
        url: "{{ testcluster_server }}/version"
        validate_certs: false
        return_content: true
        timeout: 5
      register: testcluster_version
      until: (testcluster_version.json | default({})).gitVersion | default('') == 'v' ~ kube_version
      retries: "{{ testcluster_timeout // 2 }}"
      delay: 2

    # The controller manager makes it, and there are no pods before.
    - name: wait until it takes pods
      k8s_info:
        kind: ServiceAccount
        name: default
        namespace: default
        kubeconfig: "{{ testcluster_config }}"
      register: testcluster_account
      until: testcluster_account.resources | default([]) | length > 0
      retries: 30
      delay: 2

# The least that a runbook does with role artifacts, for containerd.drill.test.ts.
- hosts: all
  gather_facts: false
  vars:
    artifacts_images: "{{ wanted }}"
    artifacts_files: [containerd, runc, crictl]
  tasks:
    - name: Check the sources
      include_role: { name: artifacts, tasks_from: check }
    - name: Require reachable sources
      assert: { that: "artifacts_problems == []", fail_msg: "{{ artifacts_problems }}" }
    - name: Lock the artifacts
      include_role: { name: artifacts, tasks_from: lock }
    - name: Install curl
      shell: { cmd: apt-get -qq update && apt-get -qq install --no-install-recommends curl, creates: /usr/bin/curl }
    - name: Download the runtime
      include_role: { name: artifacts, tasks_from: file }
      loop: "{{ artifacts_files }}"
      loop_control: { loop_var: artifacts_file }
      vars: { artifacts_version: "{{ kube_versions[artifacts_file] }}" }
    - name: Link the programs
      shell: { cmd: ln -s /opt/kplay/*/* /usr/local/bin/, creates: /usr/local/bin/ctr }
    - name: Write the unit
      copy:
        dest: /etc/systemd/system/containerd.service
        content: "[Service]\nType=notify\nExecStart=/usr/local/bin/containerd\n"
    - name: Configure containerd
      include_role: { name: artifacts, tasks_from: containerd }
    - name: Restart containerd
      systemd: { name: containerd, state: restarted, daemon_reload: true }
      when: artifacts_containerd is changed
    - name: Pull the images
      include_role: { name: artifacts, tasks_from: image }
      loop: "{{ wanted + unlocked | default([]) }}"
      loop_control: { loop_var: artifacts_image }
      vars: { artifacts_pinned: "{{ artifacts_image == wanted[0] }}" }

- name: Configure the kubelet
  when: kube_pattern != 'adopted'
  block:
    - name: Create the directories of the kubelet
      file:
        path: "{{ item }}"
        state: directory
        mode: '0755'
      loop: [/var/lib/kubelet, "{{ kube_dir }}/manifests", /etc/cni/net.d, /var/log/pods, /var/log/containers]

    - name: Find the host's DNS servers
      guard: none
      shell: "{{ kube_resolver_probe }}"
      register: node_resolvers
      changed_when: false
      check_mode: false

    - name: Download the kubelet
      include_tasks: download.yml
      when: kube_upstream

    - name: Write the configuration of the kubelet
      template:
        src: kubelet.yaml.j2
        dest: "{{ kube_dir }}/kubelet.yaml"
        mode: "{{ kube_file_mode }}"

# A new node may get pods before CephFS is mounted.
- name: Create the CephFS mount point
  include_role:
    name: storage
    tasks_from: mountpoint
  when: kube_storage

# The kubelet does not start with an unreadable state file, but recreates a missing one.
- name: Delete the kubelet state files that a power failure truncated
  guard: none
  command: find /var/lib/kubelet -maxdepth 2 -type f ( -name *_state -o -name *_checkpoint ) -size 0 -delete
  changed_when: false
  when: "'kubelet' in component_unhealthy"

- name: Change the kubelet's version on a drained node
  guard: node_drained
  when: node_running_version | default('') not in ['', kube_version]
  block:
    - name: Run the target version of the kubelet
      include_tasks: "{{ node_kubelet }}.yml"

- name: Reconcile the kubelet without a guard, as pods survive a restart
  guard: none
  when: node_running_version | default('') in ['', kube_version]
  block:
    - name: Reconcile the kubelet
      include_tasks: "{{ node_kubelet }}.yml"

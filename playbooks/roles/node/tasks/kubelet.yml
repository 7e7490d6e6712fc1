- name: have what the kubelet reads
  when: kube_pattern != 'adopted'
  block:
    - name: make the folders of the kubelet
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

    - name: write what the kubelet reads
      template:
        src: kubelet.yaml.j2
        dest: "{{ kube_dir }}/kubelet.yaml"
        mode: '0644'

# A new node may get pods before it has CephFS.
- name: have a place for CephFS
  include_role:
    name: storage
    tasks_from: mountpoint
  when: kube_storage

# It does not start with a state that it cannot read, and makes a new one where there is none.
- name: give up what it knew, where a power cut has left that empty
  guard: none
  command: find /var/lib/kubelet -maxdepth 2 -type f ( -name *_state -o -name *_checkpoint ) -size 0 -delete
  changed_when: false
  when: "'kubelet' in component_unhealthy"

- name: a kubelet of another version comes to a drained node
  guard: node_drained
  when: node_running_version | default('') not in ['', kube_version]
  block:
    - name: run another kubelet
      include_tasks: "{{ node_kubelet }}.yml"

- name: pods outlive one that was configured anew
  guard: none
  when: node_running_version | default('') in ['', kube_version]
  block:
    - name: run the kubelet
      include_tasks: "{{ node_kubelet }}.yml"

# Detects which installer set up the cluster, and adds the cluster's hosts to the in-memory inventory.
- name: Check that the inventory file is specified and does not exist
  assert:
    that: inventory is defined and adopt_file is not exists
    fail_msg: >-
      {{ adopt_file ~ ' already exists. Remove it, or choose another name' if inventory is defined else 'Specify the inventory file to
      write: -e inventory=inventories/prod' }}. Nothing was changed.
  run_once: true

- name: Detect the Kubernetes distribution
  guard: none
  shell: |
    for name in k3s k0s rke2 kubelite; do ! pidof $name $name-server >/dev/null || { echo $name; exit; }; done
    [ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || echo pods
  register: adopt_installer
  changed_when: false
  check_mode: false

- name: Check that the API server runs as a static pod
  assert:
    that: adopt_installer.stdout == 'pods'
    fail_msg: >-
      {{ 'This host runs ' ~ adopt_other ~ ', which has all components in one program: kplay can drain its nodes but
      cannot manage its components. Install a new cluster with site.yaml and move the workloads there' if adopt_other
      else inventory_hostname ~ ' has no API server in a static pod (/etc/kubernetes/manifests/kube-apiserver.yaml).
      Specify a control plane node with -i' }}. Nothing was changed.
  vars:
    adopt_other: "{{ {'k3s': 'k3s', 'k0s': 'k0s', 'rke2': 'RKE2', 'kubelite': 'MicroK8s'}[adopt_installer.stdout] | default('') }}"

- name: List the Nodes
  k8s_info:
    kind: Node
  register: adopt_nodes
  run_once: true

- name: List the etcd pods
  k8s_info:
    kind: Pod
    namespace: kube-system
    label_selectors: [component=etcd]
  register: adopt_members
  run_once: true

# If etcd does not run in static pods, the API server's flags show where it runs.
- name: Get the API server's etcd endpoints
  guard: none
  shell: tr '\0' '\n' <"/proc/$(pidof -s kube-apiserver)/cmdline" | sed -n 's/^--etcd-servers=//p' | tr , '\n' | sed 's|^[a-z]*://||; s|:[0-9]*$||; s/[][]//g'
  register: adopt_etcd_endpoints
  changed_when: false
  run_once: true

- name: Add the cluster's hosts to the inventory
  add_host:
    name: "{{ item.name }}"
    groups: "{{ item.groups }}"
    ansible_host: "{{ item.address }}"
    ansible_user: "{{ ansible_user | default(omit) }}"
    ansible_port: "{{ ansible_port | default(omit) }}"
    ansible_ssh_private_key_file: "{{ ansible_ssh_private_key_file | default(omit) }}"
    ansible_ssh_common_args: "{{ ansible_ssh_common_args | default(omit) }}"
    ansible_become: "{{ ansible_become | default(omit) }}"
    ansible_become_user: "{{ ansible_become_user | default(omit) }}"
    ansible_become_method: "{{ ansible_become_method | default(omit) }}"
    ansible_password: "{{ ansible_password | default(omit) }}"
    ansible_become_password: "{{ ansible_become_password | default(omit) }}"
    adopt_has_pods: "{{ adopt_members.resources | length > 0 }}"
  loop: "{{ adopt_nodes.resources | kplay.cluster.adopted_hosts(adopt_etcd_addresses) }}"
  loop_control:
    label: "{{ item.name }}"
  vars:
    adopt_etcd_addresses: "{{ adopt_members.resources | map(attribute='status.hostIP') | list or adopt_etcd_endpoints.stdout_lines }}"
  changed_when: false

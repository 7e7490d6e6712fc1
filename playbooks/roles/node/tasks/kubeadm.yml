# kubeadm stores the version in the cluster in two places: the kube-proxy DaemonSet, and the configuration that joining hosts read.
- name: Get the kube-proxy DaemonSet and kubeadm's configuration
  k8s_info:
    api_version: "{{ item.api }}"
    kind: "{{ item.kind }}"
    name: "{{ item.name }}"
    namespace: kube-system
  loop:
    - { api: apps/v1, kind: DaemonSet, name: kube-proxy }
    - { api: v1, kind: ConfigMap, name: kubeadm-config }
  register: node_kubeadm
  delegate_to: "{{ cluster_master }}"
  run_once: true
  check_mode: false

- name: Update the image of the kube-proxy DaemonSet
  k8s:
    definition:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: { name: kube-proxy, namespace: kube-system }
      spec: { template: { spec: { containers: [{ name: kube-proxy, image: "{{ node_proxy_wanted }}" }] } } }
    force_conflicts: true
  delegate_to: "{{ cluster_master }}"
  run_once: true
  when: node_proxy_image not in ['', node_proxy_wanted]
  vars:
    node_proxy_image: "{{ (node_kubeadm.results[0].resources | map(attribute='spec.template.spec.containers.0.image') | first) | default('') }}"
    node_proxy_wanted: "{{ node_proxy_image | regex_replace(':v[0-9.]+(@.*)?$', ':v' ~ kube_version) }}"

- name: Update the version in kubeadm's configuration
  k8s:
    definition:
      apiVersion: v1
      kind: ConfigMap
      metadata: { name: kubeadm-config, namespace: kube-system }
      data: { ClusterConfiguration: "{{ node_config_wanted }}" }
    force_conflicts: true
  delegate_to: "{{ cluster_master }}"
  run_once: true
  when: node_config not in ['', node_config_wanted]
  vars:
    node_config: "{{ (node_kubeadm.results[1].resources | map(attribute='data.ClusterConfiguration') | first) | default('') }}"
    node_config_wanted: "{{ node_config | regex_replace('(?m)^kubernetesVersion: .*$', 'kubernetesVersion: v' ~ kube_version) }}"

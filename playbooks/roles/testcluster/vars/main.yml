testcluster_problems: >-
  {{ {'state': state, 'nodes': nodes | default(0)} | kplay.cluster.test_cluster_problems({
  'name': cluster | default(''),
  'has_host_cluster': testcluster_kubeconfig != '' or groups['masters'] | default([]) | length > 0,
  'has_images': kube_version is defined and (kube_upstream or registry is defined and testcluster_etcd_version is defined),
  }) }}

testcluster_delegate: "{{ 'localhost' if testcluster_kubeconfig else cluster_master }}"
testcluster_host_config: "{{ testcluster_kubeconfig | default('/etc/kubernetes/admin.conf', true) }}"

# Issued once, at creation; the CA key is then discarded. `name` is the user name that the API server sees.
testcluster_leaf_certificates:
  - { file: apiserver, name: kube-apiserver, names: [kubernetes, localhost, kube-apiserver, "kube-apiserver.{{ cluster }}", "kube-apiserver.{{ cluster }}.svc"] }
  - { file: admin, name: kubernetes-admin, organization: 'system:masters' }
  - { file: controller-manager, name: 'system:kube-controller-manager' }
  - { file: scheduler, name: 'system:kube-scheduler' }
testcluster_files: >-
  {{ ['ca.crt', 'sa.key', 'sa.pub'] + (testcluster_leaf_certificates | map(attribute='file') | product(['.crt', '.key']) | map('join')
  | list) }}
# Base64-encoded: newly issued, or read from the cluster's Secret.
testcluster_certificates: >-
  {{ dict(testcluster_issued.results | map(attribute='item') | zip(testcluster_issued.results | map(attribute='content')))
  if testcluster_issued is defined
  else (testcluster_secret.resources | first | default({})).data | default({}) }}

testcluster_objects: "{{ testcluster_run.result.results | map(attribute='result') | list }}"
testcluster_pod: "{{ testcluster_objects | selectattr('kind', 'eq', 'Pod') | first }}"
testcluster_service: "{{ testcluster_objects | selectattr('kind', 'eq', 'Service') | first }}"
testcluster_server: "https://{{ testcluster_address }}:{{ testcluster_service.spec.ports[0].nodePort }}"
testcluster_config: "{{ kubeconfig_to if kubeconfig_to is match('[/~]') else lookup('env', 'PWD') ~ '/' ~ kubeconfig_to }}"
# Identifies a kubeconfig as this test cluster's.
testcluster_kubeconfig_header: "# The test cluster {{ cluster }}, by test-cluster.yaml."
testcluster_names: "{{ range(1, nodes | int + 1) | map('string') | map('regex_replace', '^', 'node-') | list }}"

# As the `restricted` Pod Security Standard requires.
testcluster_user: { runAsNonRoot: true, runAsUser: 65534, seccompProfile: { type: RuntimeDefault } }
testcluster_container: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
# Upstream's kube-apiserver binary has this file capability, and the kernel refuses to execute it in a container that lacks it. The
# standard allows it.
testcluster_apiserver_container: >-
  {{ testcluster_container | combine({'capabilities': {'add': ['NET_BIND_SERVICE']}} if kube_upstream else {}, recursive=true) }}

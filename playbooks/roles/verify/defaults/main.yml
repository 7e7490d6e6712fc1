# Kubernetes' own test image, which has a web server, a webhook, curl and dig.
verify_image: "{{ kube_upstream_images.agnhost }}"
# The command line of kubectl on a control plane node.
verify_kubectl: >-
  {{ 'kubectl' if kube_upstream or kube_pattern == 'adopted'
  else 'docker run --rm --log-driver=none --network=host -v ' ~ kube_dir ~ ':' ~ kube_dir ~ ':ro ' ~ kube_image ~ ' kubectl' }}
# How many nodes get a pod. They are chosen at random.
verify_nodes: 10
# A name outside the cluster that pods must resolve if the control plane node does.
verify_external_name: "{{ smoke_external_name | default('kubernetes.io') }}"
# The StorageClass to test. Empty: the default class, if there is one.
verify_storage_class: ''

smoke_image: "{{ kube_web_image }}"
smoke_address: "{{ kube_service_start }}{{ kube_service_offset | int + 80 }}"
smoke_replicas: 3
# A name outside the cluster that CoreDNS must resolve if the first control plane node does. Empty: this check is skipped.
smoke_external_name: kubernetes.io

verify_namespace: kplay-verify
# sudo's PATH lacks /usr/local/bin on RHEL.
verify_command: PATH=$PATH:/usr/local/bin {{ verify_kubectl }} --kubeconfig {{ kube_dir }}/admin.conf --namespace {{ verify_namespace }} --request-timeout 60s
verify_pods: "{{ verify_started.result.results | map(attribute='result') | selectattr('kind', 'eq', 'Pod') | list }}"
verify_addresses: "{{ (verify_started.result.results | map(attribute='result') | selectattr('kind', 'eq', 'Service') | first).spec.clusterIPs }}"
verify_first: "{{ verify_pods[0].metadata.name }}"
verify_class: "{{ verify_storage_class or verify_classes.resources | kplay.cluster.default_storage_class }}"
verify_checks:
  cluster DNS: "{{ verify_dns }}"
  external DNS: "{{ verify_external_dns }}"
  pod to pod: "{{ verify_traffic }}"
  Service: "{{ verify_service }}"
  logs: "{{ verify_logs }}"
  exec: "{{ verify_exec }}"
  ConfigMap volume: "{{ verify_mounted }}"
  persistent volume: "{{ verify_volume }}"
  webhook: "{{ verify_webhook }}"
  NetworkPolicy: "{{ verify_policy }}"
verify_failed: "{{ verify_checks | dict2items | selectattr('value', 'failed') | map(attribute='key') | list }}"
verify_skipped: "{{ verify_checks | dict2items | selectattr('value', 'skipped') | map(attribute='key') | list }}"

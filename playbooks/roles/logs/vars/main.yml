logs_namespace: kplay-logs
logs_domain: "{{ logs_namespace }}.svc.{{ kube_domain }}"
logs_dir: "{{ [logs_under, 'kplay-logs'] | path_join }}"
logs_hosts: "{{ (groups['masters'] + groups['nodes'] | default([])) | unique }}"
logs_data_hosts: { broker: "{{ logs_brokers }}", store: "{{ logs_stores }}" }
logs_max_stores: 9
# The UID of the upstream images.
logs_uid: 1000

# Each is authorized by the common name of its certificate, logs-NAME.
logs_identities: [broker, store, collector, indexer, reader]
# The prefix of NAME.crt and NAME.key on the controller.
logs_pki: "{{ pki_dir }}/logs-"
logs_sans:
  broker: ["DNS:brokers.{{ logs_domain }}", "DNS:*.brokers.{{ logs_domain }}"]
  store: ["DNS:store.{{ logs_domain }}"]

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
logs_sans: "{{ logs_server_names | dict2items | rejectattr('key', 'eq', 'indexer' if logs_has_kafka else '') | items2dict }}"
logs_server_names:
  broker: ["DNS:brokers.{{ logs_domain }}", "DNS:*.brokers.{{ logs_domain }}"]
  store: ["DNS:store.{{ logs_domain }}"]
  indexer: ["DNS:indexer.{{ logs_domain }}"]

logs_has_kafka: "{{ logs_brokers | length > 0 or logs_kafka | default({}, true) | length > 0 }}"
# OpenTelemetry collectors send batches. The topic logs_name has one JSON line for each message.
logs_otlp_topic: "{{ logs_name }}-otlp"
logs_fields: [id, host, app, namespace, pod, container, stream]

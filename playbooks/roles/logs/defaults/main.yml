# The parent directory of kplay-logs on each node.
logs_under: /var/lib
# Docker's data-root.
logs_docker_dir: /var/lib/docker

# OpenSearch retains logs for this many days, or fewer if they would exceed this size, including replicas.
logs_days: 7
logs_store_size: 50G
# Kafka's retention limits how long OpenSearch can be down without losing logs.
logs_broker_hours: 24
logs_broker_size: 10G
# Each node's spool limits how long Kafka can be down without losing logs.
logs_spool_size: 1G

# Half of each is the Java heap.
logs_broker_memory: 1Gi
logs_store_memory: 2Gi
logs_java_options: []
logs_indexers: 2
# Settings that extend or override server.properties and opensearch.yml.
logs_broker_settings: {}
logs_store_settings: {}

# For kube_defaults 1: any image with at least Python 3.11, confluent-kafka on librdkafka 2.8, and journalctl.
logs_shipper_image: "{{ registry }}/root/log-shipper:13"

# The name of the topic, and the prefix of the indices (NAME-YYYY.MM.DD).
logs_name: kplay-logs
# An external Kafka, as librdkafka properties: {bootstrap.servers: 'kafka:9092'}.
logs_kafka: {}
# An external OpenSearch: {url: 'https://search:9200'}. Optional keys: user, password, and ca, cert and key as PEM.
logs_opensearch: {}
# A third-party collector: the fields of its container (at least image), and its files in /etc/logs by name.
logs_collector: {}
logs_collector_files: {}

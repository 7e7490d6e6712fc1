# Nodes that have Kafka (one or three) and OpenSearch (one to nine), with the data on their own disks.
logs_brokers: "{{ groups['log_brokers'] | default([]) }}"
logs_stores: "{{ groups['log_stores'] | default([]) }}"
# Where each node has the folder kplay-logs.
logs_under: /var/lib
# Docker's data-root.
logs_docker_dir: /var/lib/docker

# The store keeps lines for so many days, and fewer where they would take more than this, copies included.
logs_days: 7
logs_store_size: 50G
# What Kafka keeps is how long the store may be away.
logs_broker_hours: 24
logs_broker_size: 10G
# What each node keeps is how long Kafka may be away.
logs_spool_size: 1G

# Half of it is Java's heap.
logs_broker_memory: 1Gi
logs_store_memory: 2Gi
logs_java_options: []
logs_indexers: 2
# Of server.properties and opensearch.yml, beside those that they have or in their place.
logs_broker_settings: {}
logs_store_settings: {}

logs_kafka_version: 4.4.0
logs_opensearch_version: 2.19.6
logs_kafka_image: "{{ registry }}/root/kafka:{{ logs_kafka_version }}"
logs_opensearch_image: "{{ registry }}/root/opensearch:{{ logs_opensearch_version }}"
logs_haproxy_image: "{{ loadbalancer_haproxy_image }}"
# Any image with Python 3.11, confluent-kafka on librdkafka 2.8, and journalctl, or newer ones.
logs_shipper_image: "{{ registry }}/root/log-shipper:13"

# The topic, and the indices with -YYYY.MM.DD behind it.
logs_name: kplay-logs
# A Kafka of your own, by librdkafka's properties: {bootstrap.servers: 'kafka:9092'}.
logs_kafka: {}
# An OpenSearch of your own: {url: 'https://search:9200'}, with user and password, and ca, cert and key as PEM, where it needs them.
logs_opensearch: {}
# A collector of your own: fields of its container, image at least; and by their names the files that it finds in /etc/logs.
logs_collector: {}
logs_collector_files: {}

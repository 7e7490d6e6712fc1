#!/bin/sh
# Starts the Kafka of the pod broker-N. $1: the domain of the brokers' names.
set -eu
chmod 700 /data
rm -rf /data/tmp
mkdir /data/tmp
properties=/data/tmp/server.properties
cat /etc/logs/server.properties >$properties
printf '%s\n' "node.id=${HOSTNAME##*-}" "advertised.listeners=BROKER://$HOSTNAME.$1:9092,CONTROLLER://$HOSTNAME.$1:9093" >>$properties

# A pod that comes back has another address.
set -- -Dsun.net.inetaddr.ttl=5 -Dlog4j2.configurationFile=/etc/logs/log4j2.properties -cp '/opt/kafka/libs/*'
[ -s /data/kafka/meta.properties ] || java "$@" kafka.tools.StorageTool format --cluster-id a3BsYXktbG9ncy1rYWZrYQ --config $properties
exec java "$@" kafka.Kafka $properties

#!/bin/sh
# Lets collectors write to the topics, and closes everything else. $1: the domain of the brokers' names. The rest: the topics.
# Kafka is open to all holders of a certificate until its first ACLs, because a collector drops lines that it is not authorized to write.
set -eu
server=$(uname -n).$1:9092
shift
trap exit TERM

client=/dev/shm/client.properties
{ echo security.protocol=SSL && grep -E '^ssl\.(key|trust)store\.' /etc/logs/server.properties; } >$client

allow() {
  until java -Xmx48m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Dlog4j2.level=off -cp '/opt/kafka/libs/*' \
    org.apache.kafka.tools.AclCommand --bootstrap-server "$server" --command-config $client --add --allow-principal "$@" >/dev/null; do
    sleep 5
  done
}

{
  allow User:CN=logs-collector --producer --topic "$1" --topic "$2"
  allow User:CN=logs-broker --operation All --cluster --topic '*' --group '*' --transactional-id '*'
  touch /dev/shm/ready
  while true; do sleep 86400; done
} &
wait

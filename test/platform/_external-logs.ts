import { execFileSync } from 'node:child_process';
import { DEFAULT_VERSIONS, imageOf } from '../../src/cluster/artifacts/table.ts';
import { kubectl } from '../cluster/_servers.ts';
import { apply } from '../cluster/network/_helpers.ts';
import { eventually } from './_objects.ts';

const ADDRESS = '10.96.0.200';
/** The Collector expands ${…} in its configuration. */
const PASSWORD = '${env:HOME}$$:#';
const JAVA = 'java -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dlog4j2.level=warn -cp "/opt/kafka/libs/*"';

const FILES = {
  'server.properties': `
process.roles=broker,controller
node.id=0
controller.quorum.voters=0@127.0.0.1:9094
controller.listener.names=CONTROLLER
inter.broker.listener.name=LOCAL
listeners=LOCAL://127.0.0.1:9092,CLIENTS://:9093,CONTROLLER://127.0.0.1:9094
advertised.listeners=LOCAL://127.0.0.1:9092,CLIENTS://${ADDRESS}:9093
listener.security.protocol.map=LOCAL:PLAINTEXT,CLIENTS:SASL_SSL,CONTROLLER:PLAINTEXT
sasl.enabled.mechanisms=SCRAM-SHA-512
listener.name.clients.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
ssl.keystore.type=PEM
ssl.keystore.location=/conf/server.pem
auto.create.topics.enable=false
offsets.topic.num.partitions=1
offsets.topic.replication.factor=1
log.dirs=/data/kafka
log.cleaner.enable=false
`,
  'kafka.sh': `set -e
${JAVA} kafka.tools.StorageTool format --cluster-id ZXh0ZXJuYWwta2Fma2EtMQ --config /conf/server.properties --ignore-formatted \\
  --add-scram "SCRAM-SHA-512=[name=logs,password=$PASSWORD]"
exec ${JAVA} kafka.Kafka /conf/server.properties
`,
  'topic.sh': `${JAVA} org.apache.kafka.tools.TopicCommand --bootstrap-server 127.0.0.1:9092 --create --if-not-exists --topic "$1"`,
  'opensearch.yml': `
discovery.type: single-node
path: {data: /data/opensearch, logs: /data/logs}
http.port: 9201
node.store.allow_mmap: false
cluster.routing.allocation.disk.threshold_enabled: false
`,
  'opensearch.sh': `set -e
export OPENSEARCH_PATH_CONF=/data/conf OPENSEARCH_JAVA_OPTS='-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Djava.io.tmpdir=/data'
mkdir -p /data/conf
cp -f /conf/opensearch.yml /data/conf
echo status=warn >/data/conf/log4j2.properties
exec /usr/share/opensearch/bin/opensearch
`,
  // In place of the security plugin, which the lab's image lacks.
  'haproxy.cfg': `
global
  maxconn 100
userlist users
  user logs insecure-password "$PASSWORD"
listen search
  mode http
  timeout connect 5s
  timeout client 1m
  timeout server 1m
  bind :9200 ssl crt /conf/server.pem
  http-request auth unless { http_auth(users) }
  http-request replace-path ^/search(/.*) \\1
  server own 127.0.0.1:9201
`,
};

const container = (name: 'kafka' | 'opensearch' | 'haproxy', ...command: readonly string[]): object => ({
  name,
  image: imageOf(name, DEFAULT_VERSIONS),
  command,
  env: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'external', key: 'password' } } }],
  volumeMounts: ['conf', 'data'].map(volume => ({ name: volume, mountPath: `/${volume}` })),
});

/** Starts a Kafka and an OpenSearch that kplay does not manage, with their own CA and passwords. Returns the variables that select them. */
export const startExternalLogServices = async (): Promise<Readonly<Record<string, unknown>>> => {
  const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=external -addext subjectAltName=IP:${ADDRESS} -keyout -`;
  const pem = execFileSync('openssl', request.split(' '), { encoding: 'utf8', stdio: 'pipe' });
  const ca = pem.slice(pem.indexOf('-----BEGIN CERTIFICATE'));
  const metadata = { name: 'external', labels: { app: 'external' } };
  const ports = [9093, 9200].map(port => ({ name: `port-${port}`, port }));
  const containers = [
    container('kafka', 'sh', '/conf/kafka.sh'),
    container('opensearch', 'sh', '/conf/opensearch.sh'),
    container('haproxy', 'haproxy', '-db', '-f', '/conf/haproxy.cfg'),
  ];
  const volumes = [
    { name: 'conf', secret: { secretName: 'external' } },
    { name: 'data', emptyDir: {} },
  ];
  await apply(
    { apiVersion: 'v1', kind: 'Secret', metadata, stringData: { ...FILES, 'server.pem': pem, password: PASSWORD } },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { clusterIP: ADDRESS, selector: metadata.labels, ports } },
    { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers, volumes } },
  );
  for (const topic of ['kplay-logs', 'kplay-logs-otlp'])
    await eventually(() => kubectl(`exec external -c kafka -- sh /conf/topic.sh ${topic}`));
  return {
    logs_brokers: [],
    logs_stores: [],
    logs_kafka: {
      'bootstrap.servers': `${ADDRESS}:9093`,
      'security.protocol': 'sasl_ssl',
      'ssl.ca.pem': ca,
      'sasl.mechanism': 'SCRAM-SHA-512',
      'sasl.username': 'logs',
      'sasl.password': PASSWORD,
    },
    logs_opensearch: { url: `https://${ADDRESS}:9200/search/`, ca, user: 'logs', password: PASSWORD },
  };
};

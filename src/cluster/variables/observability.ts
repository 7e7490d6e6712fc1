import * as z from 'zod';
import { keyed, optionalDict, printed } from './loose.ts';
import { variable, type Variables, type VariableType, type VariableTypes } from './types.ts';

export const metricsVariables = (type: VariableTypes): Variables => ({
  metrics_webhook: variable(
    type.orEmpty(type.matching('an http or https URL in ASCII, without spaces', /^https?:\/\/[!-~]+$/)),
    'The URL that receives the alerts that no route takes.',
  ),
  metrics_receivers: variable(type.list('dicts', type.dict()), "Alertmanager's `receivers`."),
  metrics_routes: variable(type.list('dicts', type.dict()), "Alertmanager's `routes`."),
  metrics_alertmanager_config: variable(type.dict(), "Settings merged over Alertmanager's configuration."),
  metrics_rules: variable(type.list('rule groups', type.dict()), 'Extra Prometheus rules.'),
  metrics_rule_files: variable(type.list('paths', type.path), 'Files on the controller with extra rules.'),
  metrics_without_alerts: variable(type.list('alert names', printed('', /^\w+$/)), 'The built-in alerts to disable.'),
  metrics_prometheus_config: variable(type.dict(), 'Settings merged over the Prometheus configuration. Lists are appended.'),
  metrics_hosts: variable(type.list('hosts', type.text), 'The monitored hosts.', {
    default: '`etcds`, `masters`, `nodes`, `registries` and `cephs`',
  }),
  metrics_servers: variable(type.list('hosts', type.text), 'The nodes that run Prometheus and Alertmanager.', {
    default: 'the first two nodes',
  }),
  metrics_password: variable(printed('12 to 72 ASCII characters, without spaces', /^[!-~]{12,72}$/), 'The password of the user `kplay`.', {
    default: 'derived from `platform_secret`',
  }),
  metrics_interval: variable(type.seconds, 'The scrape interval: 1 to 120.'),
  metrics_delay: variable(type.seconds, 'How long a critical alert is pending: at least twice `metrics_interval`.'),
  metrics_warning_delay: variable(type.seconds, 'How long a warning is pending.'),
  metrics_backup_within: variable(type.seconds, '`BackupMissing` fires if no backup has succeeded for this long.'),
  metrics_converge_within: variable(type.seconds, '`ConvergeMissing` fires if `kplay converge` has not run for this long.'),
  metrics_disk_percent: variable(type.between(0, 100), '`DiskFull` fires for disks that are fuller.'),
  metrics_certificate_days: variable(type.count, '`CertificateExpiring` fires for certificates that have fewer days left.'),
  metrics_certificates: variable(type.list('shell globs', type.text), 'The certificate files, or directories of `*.crt`, to check.'),
  metrics_checks: variable(
    type.dict('a dict of names (letters and digits, starting with a capital), each with a shell command', keyed(/^[A-Z][A-Za-z0-9]*$/)),
    'Extra health checks of a host, which raise `CheckFailed`.',
  ),
  metrics_retention: variable(printed('a duration such as 15d', /^\d+[hdwy]$/), 'How long Prometheus retains samples.'),
  metrics_retention_size: variable(printed('a size such as 10GB', /^\d+[MGT]B$/), 'How much Prometheus retains.'),
  metrics_prometheus_memory: variable(type.text, 'The memory limit of Prometheus: 256Mi or more.'),
  metrics_state_memory: variable(type.text, 'The memory limit of kube-state-metrics.'),
  metrics_pod_samples: variable(type.count, 'The sample limit per pod. A pod that exceeds it counts as down.'),
  metrics_prometheus_port: variable(type.port, 'The port of Prometheus.'),
  metrics_alertmanager_port: variable(type.port, 'The port of Alertmanager.'),
  metrics_gossip_port: variable(type.port, 'The port on which the Alertmanagers form a cluster.'),
  metrics_exporter_port: variable(type.port, 'The port of node-exporter.'),
  metrics_prometheus_version: variable(type.text, 'The version of Prometheus.'),
  metrics_alertmanager_version: variable(type.text, 'The version of Alertmanager.'),
  metrics_exporter_version: variable(type.text, 'The version of node-exporter.'),
  metrics_state_version: variable(type.text, 'The version of kube-state-metrics.'),
  metrics_prometheus_image: variable(type.image, 'The image of Prometheus.'),
  metrics_alertmanager_image: variable(type.image, 'The image of Alertmanager.'),
  metrics_exporter_image: variable(type.image, 'The image of node-exporter.'),
  metrics_state_image: variable(type.image, 'The image of kube-state-metrics.'),
});

const mebibytesOf = (text: string): number => {
  const [, number = '0', unit] = /^(\d+)([MG])i$/.exec(text) ?? [];
  return Number(number) * (unit === 'G' ? 1024 : 1);
};
const memory = (leastMebibytes: number): VariableType => ({
  kind: 'text',
  expected: `a size in Mi or Gi, ${leastMebibytes}Mi or more`,
  schema: z.string().refine(text => mebibytesOf(text) >= leastMebibytes),
});

export const logsVariables = (type: VariableTypes): Variables => {
  const positive: VariableType = { ...printed(type.positive.expected, /^[1-9]\d*$/), kind: 'number' };
  const size = printed('a size such as 500M or 10G', /^[1-9]\d*[MGT]$/);
  return {
    logs_brokers: variable(type.list('hosts', type.text), 'The nodes that run Kafka: one or three, or with `kube_defaults=2` none.', {
      default: 'the group `log_brokers`',
    }),
    logs_stores: variable(type.list('hosts', type.text), 'The nodes that run OpenSearch: one to nine.', {
      default: 'the group `log_stores`',
    }),
    logs_under: variable(type.absolutePath, 'The parent directory of `kplay-logs` on each node. Set it before the first run.'),
    logs_docker_dir: variable(type.absolutePath, "Docker's data-root."),
    logs_days: variable(positive, 'Days for which OpenSearch retains logs.'),
    logs_store_size: variable(size, 'How much OpenSearch retains, including replicas.'),
    logs_broker_hours: variable(positive, 'Hours for which Kafka retains logs.'),
    logs_broker_size: variable(size, 'How much each Kafka broker retains.'),
    logs_spool_size: variable(size, 'How much each node buffers while Kafka is down.'),
    logs_broker_memory: variable(memory(512), 'The memory of each Kafka broker. Half is the Java heap.'),
    logs_store_memory: variable(memory(768), 'The memory of each OpenSearch node. Half is the Java heap.'),
    logs_java_options: variable(type.list('options', type.text), 'Extra JVM options of Kafka and OpenSearch.'),
    logs_indexers: variable(positive, 'The number of indexer pods.'),
    logs_broker_settings: variable(type.dict(), "Settings that extend or override Kafka's server.properties."),
    logs_store_settings: variable(type.dict(), 'Settings that extend or override opensearch.yml.'),
    logs_kafka_version: variable(type.text, 'The version of Kafka.'),
    logs_opensearch_version: variable(type.text, 'The version of OpenSearch.'),
    logs_kafka_image: variable(type.image, 'The image of Kafka.'),
    logs_opensearch_image: variable(type.image, 'The image of OpenSearch.'),
    logs_haproxy_image: variable(type.image, 'The image of the HAProxy in front of OpenSearch.', {
      default: '`loadbalancer_haproxy_image`',
    }),
    logs_shipper_image: variable(type.image, 'With `kube_defaults=1`, the image of the collectors and indexers.'),
    logs_agent_image: variable(type.image, 'With `kube_defaults=2`, the image of the collectors and indexers.'),
    logs_curl_image: variable(type.image, 'With `kube_defaults=2`, the image of the sidecar that applies the retention.'),
    logs_name: variable(
      printed('a name of lowercase letters, digits and -, starting with a letter', /^[a-z][a-z0-9-]*$/),
      'The name of the topic, and the prefix of the indices.',
    ),
    logs_kafka: variable(optionalDict('a dict'), "An external Kafka, as librdkafka properties: `{bootstrap.servers: 'kafka:9092'}`."),
    logs_opensearch: variable(
      optionalDict('a dict'),
      'An external OpenSearch: `{url, user, password, ca, cert, key}`. Only `url` is required.',
    ),
    logs_collector: variable(optionalDict('a dict'), 'The container of a third-party collector. `image` is required.'),
    logs_collector_files: variable(type.dict(), "That collector's files in `/etc/logs`, by name."),
  };
};

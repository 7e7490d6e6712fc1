import { fieldsOf, isSet, textOf } from '../variables/loose.ts';
import { KAFKA_PROPERTIES, kafkaClient, SASL_MECHANISMS } from './log-clients.ts';
import { missingFrom, problemIf, type Problems, settingProblems, type Settings } from './settings.ts';

export interface MetricsFacts {
  readonly servers: unknown;
  /** The monitored hosts that can reach pods. */
  readonly monitoredNodes: readonly string[];
  readonly interval: number;
  readonly delay: number;
  readonly prometheusBytes: number;
}

export const metricsProblems = (
  settings: Settings,
  { servers, monitoredNodes, interval, delay, prometheusBytes }: MetricsFacts,
): Problems => [
  ...problemIf(
    !Array.isArray(servers) || servers.length === 0 || missingFrom(monitoredNodes, servers.map(textOf)).length > 0,
    'metrics_servers must be a list of hosts that are in metrics_hosts and in [masters] or [nodes], because only those can reach pods',
  ),
  ...settingProblems(settings),
  ...problemIf(interval < 1 || interval > 120, 'metrics_interval must be 1 to 120 seconds'),
  ...problemIf(
    delay < 2 * interval,
    'metrics_delay must be at least twice metrics_interval, or an alert could fire before its cause is scraped',
  ),
  ...problemIf(prometheusBytes < 256 * 2 ** 20, 'Prometheus has too little memory: metrics_prometheus_memory must be 256Mi or more'),
];

export interface LogsFacts {
  readonly brokers: readonly string[];
  readonly stores: readonly string[];
  readonly maxStores: number;
  readonly clusterHosts: readonly string[];
  /** The collectors and indexers are OpenTelemetry Collectors. */
  readonly isUpstream: boolean;
}

const translationProblems = (properties: unknown): Problems => {
  const unknown = missingFrom(KAFKA_PROPERTIES, Object.keys(fieldsOf(properties)));
  const mechanism = kafkaClient(properties).auth?.sasl.mechanism;
  return [
    ...problemIf(
      unknown.length > 0,
      `With kube_defaults 2, logs_kafka takes only ${KAFKA_PROPERTIES.join(', ')}. Remove ${unknown.join(', ')}`,
    ),
    ...problemIf(
      mechanism !== undefined && !SASL_MECHANISMS.includes(mechanism),
      `With kube_defaults 2, sasl.mechanism in logs_kafka must be one of ${SASL_MECHANISMS.join(', ')}`,
    ),
  ];
};

const kafkaProblems = ({ logs_kafka: external, logs_collector: collector }: Settings, { brokers, isUpstream }: LogsFacts): Problems => {
  if (isSet(external))
    return [
      ...problemIf(
        brokers.length > 0 || !('bootstrap.servers' in fieldsOf(external)),
        'For an external Kafka, logs_kafka needs bootstrap.servers, and [log_brokers] must be empty',
      ),
      ...(isUpstream ? translationProblems(external) : []),
    ];
  const canDoWithout = isUpstream && !isSet(collector);
  return problemIf(
    ![1, 3].includes(brokers.length) && !(canDoWithout && brokers.length === 0),
    `[log_brokers] must have one host or three${canDoWithout ? ', or none' : ''}. For an external Kafka, set logs_kafka`,
  );
};

const openSearchProblems = (external: unknown, { stores, maxStores }: LogsFacts): Problems =>
  isSet(external)
    ? problemIf(
        stores.length > 0 || !/^https?:\/\/[^@]+$/.test(textOf(fieldsOf(external)['url'])),
        'For an external OpenSearch, logs_opensearch needs a url without credentials in it, and [log_stores] must be empty',
      )
    : problemIf(
        stores.length === 0 || stores.length > maxStores,
        `[log_stores] must have 1 to ${maxStores} hosts. For an external OpenSearch, set logs_opensearch`,
      );

export const logsProblems = (settings: Settings, facts: LogsFacts): Problems => {
  const { logs_opensearch: openSearch, logs_collector: collector } = settings;
  const outside = missingFrom(facts.clusterHosts, [...facts.brokers, ...facts.stores]);
  return [
    ...kafkaProblems(settings, facts),
    ...openSearchProblems(openSearch, facts),
    ...problemIf(outside.length > 0, `The hosts of [log_brokers] and [log_stores] must be in [masters] or [nodes]: ${outside.join(', ')}`),
    ...settingProblems(settings),
    ...problemIf(isSet(collector) && !('image' in fieldsOf(collector)), 'logs_collector needs an image'),
  ];
};

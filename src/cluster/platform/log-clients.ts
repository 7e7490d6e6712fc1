import { basicAuth } from '../../model/basic-auth.ts';
import type { Fields } from '../../model/json.ts';
import { fieldsOf, textOf } from '../variables/loose.ts';

/** The librdkafka properties of `logs_kafka` that the OpenTelemetry Collector has an equivalent for. */
export const KAFKA_PROPERTIES = [
  'bootstrap.servers',
  'client.id',
  'security.protocol',
  'ssl.ca.pem',
  'ssl.certificate.pem',
  'ssl.key.pem',
  'sasl.mechanism',
  'sasl.mechanisms',
  'sasl.username',
  'sasl.password',
] as const;
export const SASL_MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'];

type Texts<Key extends string> = Readonly<Partial<Record<Key, string>>>;
const textsOf = <Key extends string>(dict: unknown): Texts<Key> =>
  Object.fromEntries(Object.entries(fieldsOf(dict)).map(([key, value]) => [key, textOf(value)])) as Texts<Key>;
const withoutUnset = (fields: Readonly<Record<string, string | undefined>>): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(fields).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])));

const tlsOf = (ca?: string, cert?: string, key?: string): Fields => withoutUnset({ ca_pem: ca, cert_pem: cert, key_pem: key });

type KafkaClient = {
  readonly brokers: readonly string[];
  readonly client_id?: string;
  readonly tls?: Fields;
  readonly auth?: { readonly sasl: { readonly mechanism: string; readonly username: string; readonly password: string } };
};

/** `logs_kafka` as settings of the Collector's Kafka exporter and receiver. The defaults are librdkafka's. */
export const kafkaClient = (properties: unknown): KafkaClient => {
  const given = textsOf<(typeof KAFKA_PROPERTIES)[number]>(properties);
  const protocol = given['security.protocol']?.toLowerCase() ?? 'plaintext';
  const mechanism = (given['sasl.mechanism'] ?? given['sasl.mechanisms'] ?? 'GSSAPI').toUpperCase();
  const sasl = { mechanism, username: given['sasl.username'] ?? '', password: given['sasl.password'] ?? '' };
  return {
    brokers: (given['bootstrap.servers'] ?? '').split(/[ ,]+/).filter(Boolean),
    ...(given['client.id'] !== undefined && { client_id: given['client.id'] }),
    ...(protocol.endsWith('ssl') && {
      tls: { insecure: false, ...tlsOf(given['ssl.ca.pem'], given['ssl.certificate.pem'], given['ssl.key.pem']) },
    }),
    ...(protocol.startsWith('sasl') && { auth: { sasl } }),
  };
};

type StoreAccess = Texts<'url' | 'ca' | 'cert' | 'key' | 'user' | 'password'>;
const headersOf = ({ user, password = '' }: StoreAccess): Readonly<Record<string, string>> =>
  user === undefined ? {} : { Authorization: basicAuth(user, password) };

/** `logs_opensearch` as HTTP settings of the Collector's OpenSearch exporter. */
export const openSearchClient = (given: unknown): Fields => {
  const access: StoreAccess = textsOf(given);
  return { endpoint: access.url ?? '', tls: tlsOf(access.ca, access.cert, access.key), headers: headersOf(access) };
};

/** `logs_opensearch` as curl.conf and the files in /etc/logs that it names. */
export const curlFiles = (given: unknown): Readonly<Record<string, string>> => {
  const access: StoreAccess = textsOf(given);
  const pems = Object.entries(withoutUnset({ cacert: access.ca, cert: access.cert, key: access.key }));
  const options = [
    ...pems.map(([option]) => `${option} = /etc/logs/curl-${option}.pem\n`),
    ...Object.entries(headersOf(access)).map(([name, value]) => `header = "${name}: ${value}"\n`),
  ];
  return { 'curl.conf': options.join(''), ...Object.fromEntries(pems.map(([option, pem]) => [`curl-${option}.pem`, pem])) };
};

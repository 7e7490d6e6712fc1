import * as z from 'zod';
import { addonProblems } from '../platform/addons.ts';
import { applicationProblems, deliveryProblems, deploymentProblems, manifestProblems } from '../platform/applications.ts';
import { ingressProblems } from '../platform/ingress.ts';
import { curlFiles, kafkaClient, openSearchClient } from '../platform/log-clients.ts';
import { logsProblems, metricsProblems } from '../platform/observability.ts';
import { platformProblems } from '../platform/parts.ts';
import { imageCopyProblems, isRegistryV2, registryHostProblems, registryProblems } from '../platform/registry.ts';
import { type Problems, settingProblems, type Settings } from '../platform/settings.ts';
import { cephProblems, storageProblems } from '../platform/storage.ts';
import { testClusterProblems } from '../platform/test-cluster.ts';
import { trafficProblems } from '../platform/traffic.ts';
import { fieldsOf, integerOf, isSet, textOf } from '../variables/loose.ts';
import { evaluationError, requireDefined } from '../../ansible/value/errors.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { fromPlain } from '../../ansible/value/value.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Filter } from '../../ansible/template/evaluation.ts';
import { defineFilter, type Filters } from '../../ansible/template/filters/define.ts';

/** Schemas are built at each call, so that other playbooks do not pay for them. */
const fieldTypes = () => {
  const value = z.unknown().nonoptional();
  const text = value.transform(textOf);
  return { value, text, texts: z.array(text), integer: value.transform(integerOf), boolean: value.transform(isSet) };
};
type Shape<Facts> = (type: ReturnType<typeof fieldTypes>) => { readonly [Field in keyof Facts]-?: z.ZodType<Facts[Field]> };

/** Playbooks write the fields in snake case. */
const camelCased = (dict: unknown): unknown =>
  Object.fromEntries(
    Object.entries(fieldsOf(dict)).map(([name, value]) => [name.replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase()), value]),
  );

const parsed = <Facts>(shape: Shape<Facts>, dict: unknown): Facts => {
  const { data, error } = z.strictObject(shape(fieldTypes())).safeParse(camelCased(dict));
  if (error) throw evaluationError(`invalid input: ${error.issues.map(({ path, message }) => `${path.join('.')}: ${message}`).join('; ')}`);
  return data as Facts;
};

/** `FACTS | kplay.cluster.NAME`. */
const ofFacts = <Facts>(check: (facts: Facts) => Problems, shape: Shape<Facts>): Filter =>
  defineFilter([], input => [...check(parsed(shape, toPlain(input)))]);

/** `SETTINGS | kplay.cluster.NAME(FACTS)`, where SETTINGS are variables of the schema by name. */
const ofSettings = <Facts>(check: (settings: Settings, facts: Facts) => Problems, shape: Shape<Facts>): Filter =>
  defineFilter(['facts'], (input, [facts = null]) => [...check(fieldsOf(toPlain(input)), parsed(shape, toPlain(facts)))], 1);

/** The decisions of src/cluster/platform. Each `*_problems` filter returns a list of sentences, which is empty if all is well. */
export const platformFilters: Filters = {
  is_registry_v2: defineFilter([], input => isRegistryV2(str(requireDefined(input)))),
  setting_problems: defineFilter([], input => [...settingProblems(fieldsOf(toPlain(input)))]),
  platform_problems: ofSettings(platformProblems, ({ texts }) => ({ removed: texts })),
  addon_problems: ofSettings(addonProblems, ({ value, text }) => ({
    kubeVersion: text,
    versions: z.record(z.string(), text),
    minimums: value,
    dashboardImage: value,
  })),
  ingress_problems: ofSettings(ingressProblems, ({ texts, integer, boolean }) => ({
    hosts: texts,
    clusterHosts: texts,
    usedAddresses: texts,
    usesMetallb: boolean,
    apiPorts: z.array(integer),
    tlsPaths: texts,
    tlsFiles: texts,
  })),
  registry_problems: ofSettings(registryProblems, ({ text, texts }) => ({
    hosts: texts,
    endpoint: text,
    usedAddresses: texts,
    tlsFiles: texts,
  })),
  registry_host_problems: ofFacts(registryHostProblems, ({ text, texts, integer, boolean }) => ({
    memoryMb: integer,
    redisMb: integer,
    mirrors: integer,
    lacksDocker: boolean,
    lacksVolume: boolean,
    volumeMarker: text,
    arePushesBlocked: boolean,
    store: text,
    existingStores: texts,
    isMoveConfirmed: boolean,
    hasLimit: boolean,
  })),
  image_copy_problems: ofFacts(imageCopyProblems, ({ text, texts }) => ({ from: text, to: text, images: texts })),
  storage_problems: ofSettings(storageProblems, ({ value, texts, integer }) => ({
    cephHosts: texts,
    monitors: value,
    keyring: z.object({ users: integer, keys: integer }).nullable(),
  })),
  ceph_problems: ofFacts(cephProblems, ({ value, text, texts, integer, boolean }) => ({
    hosts: texts,
    playHosts: texts,
    states: z.record(z.string(), z.preprocess(camelCased, z.object({ fsids: texts, release: integer, hasAnother: boolean }))),
    existingMonitors: texts,
    adminHost: text,
    adminKeyring: text,
    version: text,
    isVersionChosen: boolean,
    monitors: value,
    managers: value,
    disks: z.array(z.array(value)),
    copies: value,
    pools: value,
    users: texts,
    osdMemoryBytes: integer,
  })),
  metrics_problems: ofSettings(metricsProblems, ({ value, texts, integer }) => ({
    servers: value,
    monitoredNodes: texts,
    interval: integer,
    delay: integer,
    prometheusBytes: integer,
  })),
  logs_problems: ofSettings(logsProblems, ({ texts, integer, boolean }) => ({
    brokers: texts,
    stores: texts,
    maxStores: integer,
    clusterHosts: texts,
    isUpstream: boolean,
  })),
  kafka_client: defineFilter([], input => fromPlain(kafkaClient(toPlain(input)))),
  opensearch_client: defineFilter([], input => fromPlain(openSearchClient(toPlain(input)))),
  curl_files: defineFilter([], input => fromPlain(curlFiles(toPlain(input)))),
  application_problems: ofFacts(applicationProblems, ({ value, text, texts, boolean }) => ({
    name: text,
    version: value,
    keys: texts,
    knownKeys: texts,
    source: text,
    stack: value,
    hasStackImage: boolean,
    manifestSources: texts,
  })),
  deployment_problems: ofFacts(deploymentProblems, ({ value, text, boolean }) => ({
    name: text,
    namespace: text,
    state: text,
    hasVersion: boolean,
    weight: value,
    repository: text,
    strategy: text,
    autoscale: value,
    volume: value,
    gate: value,
    host: value,
    objects: z.object({ source: text, path: text, exists: boolean }).nullable(),
  })),
  manifest_problems: ofFacts(manifestProblems, ({ text }) => ({ objects: text, image: text })),
  delivery_problems: ofSettings(deliveryProblems, ({ text, texts, boolean }) => ({
    apps: texts,
    executable: text,
    hasExecutable: boolean,
  })),
  traffic_problems: ofSettings(trafficProblems, ({ value }) => ({ weights: value })),
  test_cluster_problems: ofSettings(testClusterProblems, ({ text, boolean }) => ({
    name: text,
    hasHostCluster: boolean,
    hasImages: boolean,
  })),
};

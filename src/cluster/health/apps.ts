import * as z from 'zod';
import { tableLines } from './table.ts';

const text = z.string().default('');
/** The ConfigMap in which deploy.yaml records a deployment. `beside` is the canary's version, and `weight` its share of requests. */
const recordSchema = z.object({
  metadata: z.object({ namespace: z.string(), labels: z.object({ 'kplay.dev/record': z.string() }) }),
  data: z.object({ version: z.string().optional(), repository: text, beside: text, weight: text, at: text, by: text }).prefault({}),
});
const containers = z.array(z.object({ image: z.string() })).default([]);
const podSchema = z.object({
  metadata: z.object({ namespace: z.string(), deletionTimestamp: z.string().optional() }),
  spec: z.object({ containers, initContainers: containers, nodeName: text }),
  status: z
    .object({ conditions: z.array(z.object({ type: z.string(), status: z.string(), lastTransitionTime: text })).default([]) })
    .prefault({}),
});
type AppRecord = z.output<typeof recordSchema>;
type Pod = z.output<typeof podSchema>;

const HEADER = ['namespace', 'app', 'version', 'requests', 'ready', 'up', 'nodes', 'deployed'];
const NODES_SHOWN = 3;

/** The output of `kplay status --apps`: a row for each version of each application, including versions that deploy.yaml did not record. */
export const appLines = (records: readonly unknown[], pods: readonly unknown[], now: Date): readonly string[] => {
  const live = pods.map(pod => podSchema.parse(pod)).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const rows = records.flatMap(record => rowsOf(recordSchema.parse(record), live, now));
  return rows.length === 0 ? ['No applications have been deployed with deploy.yaml.'] : tableLines([HEADER, ...rows]);
};

const rowsOf = ({ metadata, data }: AppRecord, allPods: readonly Pod[], now: Date): readonly (readonly string[])[] => {
  if (data.version === undefined) return [];
  const pods = allPods.filter(pod => pod.metadata.namespace === metadata.namespace);
  const tagsIn = (pod: Pod): readonly string[] => tagsOf(pod, data.repository);
  const weight = Number(data.weight);
  const shares = new Map([
    [data.beside, `${weight}%`],
    [data.version, `${100 - weight}%`],
  ]);
  const versions = new Set([data.version, data.beside, ...pods.flatMap(tagsIn)].filter(version => version !== ''));
  return [...versions].map((version, index) => [
    metadata.namespace,
    metadata.labels['kplay.dev/record'],
    version,
    shares.get(version) ?? '?',
    ...podCells(
      pods.filter(pod => tagsIn(pod).includes(version)),
      now,
    ),
    index === 0 ? `${data.at.slice(0, 16).replace('T', ' ')} UTC by ${data.by}` : '',
  ]);
};

/** The tags of a repository's images that a pod runs. */
const tagsOf = ({ spec }: Pod, repository: string): readonly string[] =>
  [...spec.containers, ...spec.initContainers].flatMap(({ image }) => {
    const [, name, tag = ''] = /^([^@]*):([^:@]*)(?:@|$)/.exec(image) ?? [];
    return name === repository ? [tag] : [];
  });

/** The columns ready, up and nodes. */
const podCells = (pods: readonly Pod[], now: Date): readonly string[] => {
  const readySince = pods
    .flatMap(({ status }) => status.conditions)
    .filter(({ type, status }) => type === 'Ready' && status === 'True')
    .map(({ lastTransitionTime }) => Date.parse(lastTransitionTime));
  const nodes = [...new Set(pods.flatMap(({ spec }) => spec.nodeName || []))].toSorted();
  const more = nodes.length > NODES_SHOWN ? ` +${nodes.length - NODES_SHOWN}` : '';
  return [
    `${readySince.length}/${pods.length}`,
    readySince.length === 0 ? '-' : age(Math.max(0, now.getTime() - Math.min(...readySince)) / 1000),
    nodes.length === 0 ? '-' : `${nodes.slice(0, NODES_SHOWN).join(',')}${more}`,
  ];
};

const UNITS = [
  ['d', 86_400],
  ['h', 3600],
  ['m', 60],
] as const;

/** In the largest unit of which there are at least two. */
const age = (seconds: number): string => {
  const [unit, size] = UNITS.find(([, length]) => seconds >= 2 * length) ?? ['s', 1];
  return `${Math.floor(seconds / size)}${unit}`;
};

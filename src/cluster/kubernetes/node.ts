import * as z from 'zod';
import type { Manifest } from './manifest.ts';

/** The fields of a Node that health checks and the operator need. */
export interface Node {
  readonly isReady: boolean;
  /** The last transition of its Ready condition, in milliseconds since the epoch. */
  readonly since: number;
  /** The kubelet's version. Empty until a new Node reports it. */
  readonly version: string;
  readonly isCordoned: boolean;
  /** The user and the run that cordoned the Node, if kplay did it. */
  readonly cordonOwner?: string | undefined;
  readonly cordonRun?: string | undefined;
  /** A problem condition that the kubelet or node-problem-detector reports. */
  readonly problem?: string | undefined;
}

const text = z.string().default('');
const schema = z.object({
  metadata: z.object({ name: text, creationTimestamp: text, annotations: z.record(z.string(), z.string()).default({}) }),
  spec: z.object({ unschedulable: z.boolean().default(false) }).prefault({}),
  status: z
    .object({
      conditions: z.array(z.object({ type: z.string(), status: z.string(), message: text, lastTransitionTime: text })).default([]),
      nodeInfo: z.object({ kubeletVersion: text }).prefault({}),
    })
    .prefault({}),
});

const nodeOf = ({ metadata, spec, status: { conditions, nodeInfo } }: z.output<typeof schema>): Node => {
  const ready = conditions.find(({ type }) => type === 'Ready');
  // All other conditions are True when there is a problem (https://kubernetes.io/docs/reference/node/node-status/).
  const problem = conditions.find(({ type, status }) => type !== 'Ready' && status === 'True');
  return {
    isReady: ready?.status === 'True',
    since: Date.parse(ready?.lastTransitionTime || metadata.creationTimestamp),
    version: nodeInfo.kubeletVersion.replace(/^v/, ''),
    isCordoned: spec.unschedulable,
    cordonOwner: metadata.annotations['kplay.dev/cordon-owner'],
    cordonRun: metadata.annotations['kplay.dev/cordon-run'],
    problem: problem && `${problem.type}: ${problem.message}`,
  };
};

export const asNode = (object: Manifest): Node => nodeOf(schema.parse(object));

export const nodesByName = (objects: readonly unknown[]): ReadonlyMap<string, Node> =>
  new Map(objects.map(object => schema.parse(object)).map(node => [node.metadata.name, nodeOf(node)]));

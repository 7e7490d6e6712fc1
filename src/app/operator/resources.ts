import * as z from 'zod';
import type { Resource } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import type { Plain } from '../../model/module.ts';

const GROUP = 'kplay.dev';
const VERSION = 'v1alpha1';
const resource = (kind: string, plural: string): Resource => ({ apiVersion: `${GROUP}/${VERSION}`, kind, plural, namespaced: true });
export const CLUSTERS = resource('Cluster', 'clusters');
export const MACHINES = resource('Machine', 'machines');
export const DEFINITIONS: Resource = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  plural: 'customresourcedefinitions',
  namespaced: false,
};

/** Keeps a Machine until its host has left the cluster. */
export const FINALIZER = `${GROUP}/machine`;
/** On a Cluster: suspends reconciliation. The value is the reason. */
const PAUSED = `${GROUP}/paused`;
/** On a Cluster: confirms the removal of more than half of its Machines at once. */
export const MOST_LEAVE = `${GROUP}/most-leave`;
/** On a Machine: the name of the Machine that it replaces. */
export const REPLACES = `${GROUP}/replaces`;
/** On a Machine: why it must not be used as a spare. */
export const BROKEN = `${GROUP}/broken`;

/** A Machine with the label `groups.kplay.dev/masters` is in that group, too. */
export const GROUP_LABEL = `groups.${GROUP}/`;
const groupsOf = (listed: readonly string[], labels: readonly string[]): readonly string[] => [
  ...new Set([...listed, ...labels.filter(label => label.startsWith(GROUP_LABEL)).map(label => label.slice(GROUP_LABEL.length))]),
];

const DEFAULT_LOST_SECONDS = 600;
const DEFAULT_UPKEEP_HOURS = 24;

const metadata = z.object({
  name: z.string(),
  namespace: z.string(),
  uid: z.string(),
  resourceVersion: z.string(),
  generation: z.int().default(1),
  creationTimestamp: z.string(),
  deletionTimestamp: z.string().optional(),
  labels: z.record(z.string(), z.string()).default({}),
  finalizers: z.array(z.string()).default([]),
  annotations: z.record(z.string(), z.string()).default({}),
});
const condition = z.object({
  type: z.string(),
  status: z.string(),
  reason: z.string(),
  message: z.string(),
  lastTransitionTime: z.string(),
});
const vars = z.record(z.string(), z.json()).default({});

/** The last failed run, stored so that the backoff survives a change of leader. */
const failure = z.object({
  runbook: z.string(),
  about: z.string(),
  generation: z.int(),
  tries: z.int(),
  time: z.string(),
  message: z.string(),
});
export type Failure = z.output<typeof failure>;

const cluster = z.object({
  metadata,
  spec: z.object({
    version: z.string().transform(version => version.replace(/^v/, '')),
    vars,
    lostAfterSeconds: z.int().default(DEFAULT_LOST_SECONDS),
    upkeepHours: z.int().default(DEFAULT_UPKEEP_HOURS),
  }),
  status: z
    .object({
      founded: z.boolean().default(false),
      /** The digest of the spec that site.yaml or upkeep.yaml last applied. */
      applied: z.string().optional(),
      appliedAt: z.string().optional(),
      failure: failure.nullish(),
      conditions: z.array(condition).default([]),
    })
    .prefault({}),
});
export type Cluster = z.output<typeof cluster>;
export const asCluster = (object: Manifest): Cluster => cluster.parse(object);

const machine = z
  .object({
    metadata,
    spec: z.object({
      cluster: z.string(),
      groups: z.array(z.string()).default([]),
      roles: z.array(z.string()).default([]),
      address: z.string().optional(),
      vars,
    }),
    status: z
      .object({
        version: z.string().optional(),
        /** The groups that the host has joined, as of the last completed run. */
        groups: z.array(z.string()).optional(),
        /** The digest of the custom roles that were last applied. */
        roles: z.string().optional(),
        conditions: z.array(condition).default([]),
      })
      .prefault({}),
  })
  .transform(object => {
    const groups = groupsOf(object.spec.groups, Object.keys(object.metadata.labels));
    /** A host stays in a group that it has joined, even if the spec no longer lists the group. */
    return { ...object, groups, allGroups: [...new Set([...groups, ...(object.status.groups ?? [])])] };
  });
export type Machine = z.output<typeof machine>;
export const asMachine = (object: Manifest): Machine => machine.parse(object);

export const mayMostLeave = ({ metadata: { annotations } }: Cluster): boolean => annotations[MOST_LEAVE] === 'yes';
export const pauseOf = ({ metadata: { annotations } }: Cluster): string | undefined => annotations[PAUSED];

const text = (description: string): Plain => ({ type: 'string', minLength: 1, description });
const anyVars = (description: string): Plain => ({ type: 'object', 'x-kubernetes-preserve-unknown-fields': true, description });
const CONDITIONS: Plain = {
  type: 'array',
  'x-kubernetes-list-type': 'map',
  'x-kubernetes-list-map-keys': ['type'],
  items: {
    type: 'object',
    required: ['type', 'status', 'reason', 'message', 'lastTransitionTime'],
    properties: {
      type: { type: 'string' },
      status: { type: 'string', enum: ['True', 'False', 'Unknown'] },
      reason: { type: 'string' },
      message: { type: 'string' },
      lastTransitionTime: { type: 'string', format: 'date-time' },
    },
  },
};

const column = (name: string, jsonPath: string, type = 'string'): Plain => ({ name, jsonPath, type });
const READY = '.status.conditions[?(@.type=="Ready")]';

interface Schema {
  readonly spec: Readonly<Record<string, Plain>>;
  readonly required: readonly string[];
  readonly status: Readonly<Record<string, Plain>>;
  readonly columns: readonly Plain[];
}
const definition = ({ kind, plural }: Resource, { spec, required, status, columns }: Schema): Manifest => ({
  apiVersion: DEFINITIONS.apiVersion,
  kind: DEFINITIONS.kind,
  metadata: { name: `${plural}.${GROUP}` },
  spec: {
    group: GROUP,
    scope: 'Namespaced',
    names: { kind, listKind: `${kind}List`, plural, singular: kind.toLowerCase() },
    versions: [
      {
        name: VERSION,
        served: true,
        storage: true,
        subresources: { status: {} },
        additionalPrinterColumns: [
          ...columns,
          column('Ready', `${READY}.status`),
          column('Reason', `${READY}.reason`),
          column('Age', '.metadata.creationTimestamp', 'date'),
          { ...(column('Message', `${READY}.message`) as Manifest), priority: 1 },
        ],
        schema: {
          openAPIV3Schema: {
            type: 'object',
            required: ['spec'],
            properties: {
              spec: { type: 'object', required: [...required], properties: spec },
              status: { type: 'object', properties: { ...status, conditions: CONDITIONS } },
            },
          },
        },
      },
    ],
  },
});

/** The CustomResourceDefinitions. `kubectl explain` prints the descriptions. */
export const definitions: readonly Manifest[] = [
  definition(CLUSTERS, {
    required: ['version'],
    spec: {
      version: text('The desired Kubernetes version (kube_version).'),
      vars: anyVars('Inventory variables for all hosts of the cluster.'),
      lostAfterSeconds: {
        type: 'integer',
        minimum: 0,
        default: DEFAULT_LOST_SECONDS,
        description: 'How long a Node may be NotReady before a spare Machine replaces it. 0 disables replacement.',
      },
      upkeepHours: {
        type: 'integer',
        minimum: 0,
        default: DEFAULT_UPKEEP_HOURS,
        description: 'The interval at which drift is corrected and certificates are renewed. 0 disables both.',
      },
    },
    status: {
      founded: { type: 'boolean' },
      applied: { type: 'string' },
      appliedAt: { type: 'string', format: 'date-time' },
      failure: { type: 'object', nullable: true, 'x-kubernetes-preserve-unknown-fields': true },
    },
    columns: [column('Version', '.spec.version')],
  }),
  definition(MACHINES, {
    required: ['cluster'],
    spec: {
      cluster: text('The name of the Cluster, in the same namespace.'),
      groups: {
        type: 'array',
        items: { type: 'string', minLength: 1 },
        description:
          `The host's inventory groups: etcds, masters, nodes. A label such as ${GROUP_LABEL}masters also adds a group. ` +
          'A Machine without groups is a spare.',
      },
      roles: {
        type: 'array',
        items: { type: 'string', minLength: 1 },
        description: 'Custom roles to apply to the host, in order.',
      },
      address: text('The SSH address of the host (ansible_host). Defaults to the name of the Machine.'),
      vars: anyVars('Inventory variables for the host.'),
    },
    status: { version: { type: 'string' }, groups: { type: 'array', items: { type: 'string' } }, roles: { type: 'string' } },
    columns: [column('Cluster', '.spec.cluster'), column('Groups', '.status.groups'), column('Version', '.status.version')],
  }),
];

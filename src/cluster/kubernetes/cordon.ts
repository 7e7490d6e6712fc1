import * as z from 'zod';
import type { Changes } from '../../model/module.ts';
import type { Manifest } from './manifest.ts';

/** Annotations that explain a cordon after its run has ended: its owner, its run, and the Node's previous state. */
const OWNER = 'kplay.dev/cordon-owner';
const RUN = 'kplay.dev/cordon-run';
const PRIOR = 'kplay.dev/cordon-prior';

const schema = z.object({
  metadata: z.object({ annotations: z.record(z.string(), z.string()).default({}) }),
  spec: z.object({ unschedulable: z.boolean().default(false) }).default({ unschedulable: false }),
});
const readCordon = (node: Manifest): { readonly isCordoned: boolean; readonly prior: string | undefined } => {
  const { metadata, spec } = schema.parse(node);
  return { isCordoned: spec.unschedulable, prior: metadata.annotations[PRIOR] };
};

/** Cordoned, with the annotation that records the Node's previous state. */
export const isCordonRecorded = (node: Manifest): boolean => {
  const { isCordoned, prior } = readCordon(node);
  return isCordoned && prior !== undefined;
};

/**
 * Cordons a Node and records the owner and the previous state in the same request, so that a killed run leaves both or neither. If an
 * earlier run cordoned the Node, its record of the previous state is kept, and the owner and run are replaced.
 */
export const cordonPatch = (node: Manifest, owner: string, run: string): Manifest => {
  const { isCordoned, prior } = readCordon(node);
  const before = isCordoned ? (prior ?? 'unschedulable') : 'schedulable';
  return { metadata: { annotations: { [OWNER]: owner, [RUN]: run, [PRIOR]: before } }, spec: { unschedulable: true } };
};

/**
 * Restores the previous state; undefined if there is nothing to do. A cordon that kplay did not set stays, and one that was lifted
 * meanwhile is not restored. `force` makes any Node schedulable.
 */
export const restorePatch = (node: Manifest, force = false): Manifest | undefined => {
  const { isCordoned, prior } = readCordon(node);
  const stays = isCordoned && !force && prior !== 'schedulable';
  if (prior === undefined && (stays || !isCordoned)) return undefined;
  return { metadata: { annotations: { [OWNER]: null, [RUN]: null, [PRIOR]: null } }, ...(!stays && { spec: { unschedulable: null } }) };
};

/** The changes that a cordon or uncordon patch makes. */
export const cordonChanges = (name: string, node: Manifest, patch: Manifest | undefined): Changes => {
  if (patch === undefined) return [];
  const path = `Node ${name}`;
  const { isCordoned, prior } = readCordon(node);
  const after = 'spec' in patch ? (patch['spec'] as Manifest)['unschedulable'] === true : isCordoned;
  const { [PRIOR]: kept = null } = (patch['metadata'] as { annotations: Manifest }).annotations;
  return [
    ...(after === isCordoned ? [] : [{ path, key: 'unschedulable', before: isCordoned, after }]),
    ...(kept === (prior ?? null) ? [] : [{ path, key: PRIOR, before: prior ?? null, after: kept }]),
  ];
};

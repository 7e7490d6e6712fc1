import * as z from 'zod';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import type { Plain } from '../../model/module.ts';
import { digestOf, GROUPS, rolesDigestOf } from './inventory.ts';
import { BROKEN, type Cluster, type Failure, FINALIZER, type Machine, mayMostLeave, pauseOf, REPLACES } from './resources.ts';

/** What counts of a Node. */
export interface Node {
  readonly isReady: boolean;
  /** Since when it is ready, or is not. */
  readonly since: number;
  readonly version: string;
  /** Somebody is at work there. */
  readonly isCordoned: boolean;
  /** What its kubelet or node-problem-detector complains of. */
  readonly problem?: string | undefined;
}
const node = z.object({
  metadata: z.object({ creationTimestamp: z.string() }),
  spec: z.object({ unschedulable: z.boolean().default(false) }).prefault({}),
  status: z
    .object({
      conditions: z
        .array(
          z.object({ type: z.string(), status: z.string(), message: z.string().default(''), lastTransitionTime: z.string().default('') }),
        )
        .default([]),
      nodeInfo: z.object({ kubeletVersion: z.string().default('') }).prefault({}),
    })
    .prefault({}),
});
export const asNode = (object: Manifest): Node => {
  const {
    metadata,
    spec,
    status: { conditions, nodeInfo },
  } = node.parse(object);
  const ready = conditions.find(({ type }) => type === 'Ready');
  // Every other condition is named after what is wrong (https://kubernetes.io/docs/reference/node/node-status/).
  const problem = conditions.find(({ type, status: is }) => type !== 'Ready' && is === 'True');
  return {
    isReady: ready?.status === 'True',
    since: Date.parse(ready?.lastTransitionTime || metadata.creationTimestamp),
    version: nodeInfo.kubeletVersion.replace(/^v/, ''),
    isCordoned: spec.unschedulable,
    problem: problem && `${problem.type}: ${problem.message}`,
  };
};

export interface Seen {
  readonly cluster: Cluster;
  /** In the order of the inventory. */
  readonly machines: readonly Machine[];
  /** By name; undefined while no API server answers. */
  readonly nodes: ReadonlyMap<string, Node> | undefined;
  /** Why none answers. */
  readonly unreachable?: string | undefined;
  readonly now: number;
}

/** A runbook, and on whose account it runs. */
export interface Run {
  readonly runbook: string;
  readonly vars: Readonly<Record<string, Plain>>;
  readonly machines: readonly Machine[];
  /** As events tell it. */
  readonly reason: string;
}
/** A Machine that takes the place of another one. */
export interface Replacement {
  readonly lost: Machine;
  readonly by: Machine;
  readonly reason: string;
}
/** How something is, as a condition tells it. */
export interface State {
  readonly status: 'True' | 'False' | 'Unknown';
  /** One word. */
  readonly reason: string;
  readonly message: string;
}
export interface Plan {
  readonly run?: Run;
  readonly replacement?: Replacement;
  /** Machines that may go: their hosts are in no cluster. */
  readonly released: readonly Machine[];
  /** Those that have taken another one's place. */
  readonly settled: readonly Machine[];
  readonly cluster: State;
  readonly machines: ReadonlyMap<Machine, State>;
  /** When to look again though nothing has changed. */
  readonly againAt?: number;
}

const nameOf = ({ metadata }: Machine): string => metadata.name;
const namesOf = (machines: readonly Machine[]): string => machines.map(nameOf).join(',');
export const nodeNameOf = ({ metadata, spec }: Machine): string => String(spec.vars['node_name'] ?? metadata.name);
const isIn = ({ allGroups }: Machine, ...groups: readonly string[]): boolean => groups.some(group => allGroups.includes(group));
const hasNode = (machine: Machine): boolean => isIn(machine, 'masters', 'nodes');
const isLeaving = ({ metadata }: Machine): boolean => metadata.deletionTimestamp !== undefined;
const isSpare = ({ metadata, allGroups }: Machine): boolean =>
  allGroups.length === 0 && metadata.deletionTimestamp === undefined && metadata.annotations[BROKEN] === undefined;

/** What a cluster's objects declare against what there is: the one thing to do next, and what to tell of everybody. */
export const planFor = (seen: Seen): Plan => {
  const { cluster, machines, nodes, now } = seen;
  const used = machines.filter(machine => isIn(machine, ...GROUPS));
  const released = machines.filter(machine => isLeaving(machine) && !used.includes(machine));
  const settled = used.filter(machine => machine.metadata.annotations[REPLACES] !== undefined && nodes?.get(nodeNameOf(machine))?.isReady);
  const states = new Map(machines.map(machine => [machine, stateOf(machine, seen)]));
  const tell = (status: State['status'], reason: string, message: string, more: Partial<Plan> = {}): Plan => ({
    released,
    settled,
    machines: states,
    cluster: { status, reason, message },
    ...more,
  });

  const pause = pauseOf(cluster);
  if (pause !== undefined) return tell('Unknown', 'Paused', pause || 'by its annotation');
  const settledAt = nodes === undefined && !cluster.status.founded ? settlesAt(machines) : 0;
  if (settledAt > now) return tell('False', 'Settling', 'waits for more Machines', { againAt: settledAt });
  const away = used.filter(machine => states.get(machine)!.status !== 'True');
  const wanted =
    nodes === undefined
      ? founding(seen, used)
      : (replacing(seen) ?? nextRun(seen, nodes, used) ?? (away.length === 0 ? upkeep(seen) : undefined));
  if (wanted !== undefined && 'obstacle' in wanted) return tell('False', wanted.obstacle, wanted.message);
  if (wanted === undefined) {
    if (away.length === 0) return tell('True', 'AsDeclared', `${used.length} machines run ${cluster.spec.version}`);
    return tell('False', 'MachinesNotReady', `not ready: ${namesOf(away)}`, againWhenLost(seen, away));
  }
  if ('lost' in wanted) return tell('False', 'Replacing', wanted.reason, { replacement: wanted });
  const again = retryAt(cluster, wanted);
  if (again === undefined || again <= now) return tell('False', 'Running', wanted.reason, { run: wanted });
  const { message, runbook } = cluster.status.failure!;
  const next = Number.isFinite(again)
    ? `again at ${new Date(again).toISOString()}`
    : 'another spec.version, or any other change of spec, tries again';
  return tell('False', 'RunFailed', `${runbook}: ${message}; ${next}`, Number.isFinite(again) ? { againAt: again } : {});
};

const stateOf = (machine: Machine, { cluster, nodes }: Seen): State => {
  if (isLeaving(machine)) return { status: 'False', reason: 'Leaving', message: '' };
  if (machine.metadata.annotations[BROKEN] !== undefined)
    return { status: 'False', reason: 'Broken', message: machine.metadata.annotations[BROKEN] };
  if (isSpare(machine)) return { status: 'Unknown', reason: 'Spare', message: '' };
  const declared: State = { status: 'True', reason: 'AsDeclared', message: '' };
  if (!isIn(machine, ...GROUPS)) return declared;
  if (nodes === undefined) return { status: 'Unknown', reason: 'Unreachable', message: 'no API server of its cluster answers' };
  const found = nodes.get(nodeNameOf(machine));
  if (isNewTo(nodes, machine) || isToBeMore(machine)) return { status: 'False', reason: 'Joining', message: '' };
  const left = machine.status.groups?.filter(group => !machine.groups.includes(group)) ?? [];
  if (left.length > 0)
    return { status: 'False', reason: 'StillIn', message: `it is still in ${left.join(', ')}: delete the Machine, and declare it again` };
  if (!found) return declared;
  if (!found.isReady) return { status: 'False', reason: 'NodeNotReady', message: '' };
  if (found.problem !== undefined) return { status: 'False', reason: 'NodeProblem', message: found.problem };
  if (found.version === cluster.spec.version) return declared;
  return { status: 'False', reason: 'OtherVersion', message: `it runs ${found.version}` };
};

/** A host that carries etcd alone has no Node: what a run has written down tells. */
const isNewTo = (nodes: ReadonlyMap<string, Node>, machine: Machine): boolean =>
  hasNode(machine) ? !nodes.has(nodeNameOf(machine)) : machine.status.groups === undefined;

/** A node that is to be a master as well joins as one. */
const isToBeMore = ({ groups, status }: Machine): boolean =>
  status.groups !== undefined && !groups.every(group => status.groups!.includes(group));

/** Members of etcd are declared one after another, and a cluster is founded with all of them. */
const settlesAt = (machines: readonly Machine[]): number =>
  Math.max(0, ...machines.map(({ metadata }) => Date.parse(metadata.creationTimestamp))) + SETTLE_MS;
const SETTLE_MS = 10_000;

const run = (runbook: string, vars: Run['vars'], machines: readonly Machine[], reason: string): Run => ({
  runbook,
  vars,
  machines,
  reason,
});

/** Why nothing can be done: in a word, and in more. */
interface Obstacle {
  readonly obstacle: string;
  readonly message: string;
}

const founding = ({ cluster, unreachable = 'no API server answers' }: Seen, used: readonly Machine[]): Run | Obstacle => {
  if (cluster.status.founded) return { obstacle: 'Unreachable', message: unreachable };
  const lacking = ['etcds', 'masters'].filter(group => !used.some(machine => isIn(machine, group)));
  if (lacking.length > 0) return { obstacle: 'Incomplete', message: `no Machine is in ${lacking.join(', nor in ')}` };
  return run('site.yaml', {}, used, `found the cluster on ${namesOf(used)}`);
};

const nextRun = ({ cluster, machines }: Seen, nodes: ReadonlyMap<string, Node>, used: readonly Machine[]): Run | Obstacle | undefined => {
  const leaving = used.filter(isLeaving);
  if (leaving.length * 2 > used.length && !mayMostLeave(cluster))
    return {
      obstacle: 'MostLeave',
      message: `${leaving.length} of ${used.length} machines are to leave at once: nobody is taken out unseen`,
    };
  if (leaving.length > 0) return run('scale-in.yaml', { leaving: namesOf(leaving) }, leaving, `take out ${namesOf(leaving)}`);
  const { version } = cluster.spec;
  const others = used.filter(machine => {
    const found = nodes.get(nodeNameOf(machine));
    // A Node that has only just been made says no version yet.
    return found !== undefined && found.version !== '' && found.version !== version;
  });
  if (others.length > 0) return run('upgrade.yaml', {}, others, `bring ${namesOf(others)} to ${version}`);
  const replacement = used.find(machine => isNewTo(nodes, machine) && machine.metadata.annotations[REPLACES] !== undefined);
  if (replacement) {
    const lost = replacement.metadata.annotations[REPLACES]!;
    return run('replace.yaml', { lost, by: nameOf(replacement) }, [replacement], `put ${nameOf(replacement)} in the place of ${lost}`);
  }
  const joining = used.filter(machine => isNewTo(nodes, machine) || isToBeMore(machine));
  if (joining.length > 0) return run('scale-out.yaml', { new: namesOf(joining) }, joining, `take in ${namesOf(joining)}`);
  if (cluster.status.applied !== digestOf(cluster, used)) return run('site.yaml', {}, [], 'apply what is declared');
  const bare = machines.filter(machine => hasOtherRoles(machine));
  return bare.length > 0 ? run('machine-roles.yaml', { on: namesOf(bare) }, bare, `run their own roles on ${namesOf(bare)}`) : undefined;
};
/** Spare ones have none. */
const hasOtherRoles = (machine: Machine): boolean =>
  machine.spec.roles.length > 0 && machine.allGroups.length > 0 && !isLeaving(machine) && machine.status.roles !== rolesDigestOf(machine);

const HOUR_MS = 3_600_000;
/** Drift and certificates show in no object. */
const upkeep = ({ cluster: { spec, status }, now }: Seen): Run | undefined => {
  const isDue = spec.upkeepHours > 0 && now - Date.parse(status.appliedAt ?? '1970-01-01') >= spec.upkeepHours * HOUR_MS;
  return isDue ? run('upkeep.yaml', {}, [], 'repair drift, and renew certificates') : undefined;
};

/** One lost host gets a spare one's place. Several that are away at once are no matter of broken hosts. */
const replacing = ({ cluster, machines, nodes, now }: Seen): Replacement | Obstacle | undefined => {
  const away = awayOf(machines, nodes);
  const [lost] = away;
  if (lost === undefined || lost.since + lostAfterMs(cluster) > now) return undefined;
  const { name } = lost.machine.metadata;
  if (away.length > 1) {
    const names = namesOf(away.map(({ machine }) => machine));
    return { obstacle: 'SeveralAway', message: `${names} are away at once: one lost host is replaced without being asked, not several` };
  }
  // Whoever was chosen before stays chosen.
  const by = machines.find(({ metadata }) => metadata.annotations[REPLACES] === name) ?? machines.find(isSpare);
  if (!by) return undefined;
  const minutes = Math.round((now - lost.since) / 60_000);
  return { lost: lost.machine, by, reason: `${name} has been away for ${minutes} min: ${nameOf(by)} takes its place` };
};
const lostAfterMs = ({ spec }: Cluster): number => (spec.lostAfterSeconds === 0 ? Number.POSITIVE_INFINITY : spec.lostAfterSeconds * 1000);
const awayOf = (machines: readonly Machine[], nodes: Seen['nodes']): readonly { machine: Machine; since: number }[] =>
  machines.flatMap(machine => {
    const found = isLeaving(machine) || !hasNode(machine) ? undefined : nodes?.get(nodeNameOf(machine));
    return found === undefined || found.isReady || found.isCordoned ? [] : [{ machine, since: found.since }];
  });
const againWhenLost = ({ cluster, nodes }: Seen, machines: readonly Machine[]): Pick<Plan, 'againAt'> => {
  const times = awayOf(machines, nodes).map(({ since }) => since + lostAfterMs(cluster));
  return times.some(Number.isFinite) ? { againAt: Math.min(...times) } : {};
};

const FIRST_PAUSE_MS = 60_000;
const LONGEST_PAUSE_MS = 3_600_000;

/** An upgrade that went half the way is the same still. */
export const aboutOf = ({ runbook, vars }: Run): string => [runbook, ...Object.values(vars)].join(' ');
/** When a run may be repeated that failed; undefined if it has not. An upgrade that was rolled back is not tried again by itself. */
const retryAt = ({ metadata, status: { failure } }: Cluster, wanted: Run): number | undefined => {
  if (!failure || failure.about !== aboutOf(wanted) || failure.generation !== metadata.generation) return undefined;
  if (failure.runbook === 'upgrade.yaml') return Number.POSITIVE_INFINITY;
  return Date.parse(failure.time) + Math.min(FIRST_PAUSE_MS * 2 ** (failure.tries - 1), LONGEST_PAUSE_MS);
};

/** What is written down of a run that failed. */
export const failureOf = ({ metadata, status }: Cluster, failed: Run, message: string, now: Date): Failure => {
  const [about, generation] = [aboutOf(failed), metadata.generation];
  const before = status.failure?.about === about && status.failure.generation === generation ? status.failure.tries : 0;
  return { runbook: failed.runbook, about, generation, tries: before + 1, time: now.toISOString(), message };
};

/** Machines that are to stay until their hosts have left. */
export const unkept = (machines: readonly Machine[]): readonly Machine[] =>
  machines.filter(machine => !isLeaving(machine) && !machine.metadata.finalizers.includes(FINALIZER));

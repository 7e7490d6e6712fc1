import type { Node } from '../../cluster/kubernetes/node.ts';
import type { Plain } from '../../model/module.ts';
import { digestOf, GROUPS, rolesDigestOf } from './inventory.ts';
import { BROKEN, type Cluster, type Failure, FINALIZER, type Machine, mayMostLeave, MOST_LEAVE, pauseOf, REPLACES } from './resources.ts';

export interface Observed {
  readonly cluster: Cluster;
  /** In the order of the inventory. */
  readonly machines: readonly Machine[];
  /** By name; undefined while no API server answers. */
  readonly nodes: ReadonlyMap<string, Node> | undefined;
  /** The connection error, if `nodes` is undefined. */
  readonly unreachable?: string | undefined;
  readonly now: number;
}

/** A runbook to run, and the Machines that it affects. */
export interface Run {
  readonly runbook: string;
  readonly vars: Readonly<Record<string, Plain>>;
  readonly machines: readonly Machine[];
  /** The message of the run's events. */
  readonly reason: string;
}
/** A spare Machine that replaces a lost one. */
export interface Replacement {
  readonly lost: Machine;
  readonly by: Machine;
  readonly reason: string;
}
/** The Ready condition of a Cluster or a Machine. */
export interface Condition {
  readonly status: 'True' | 'False' | 'Unknown';
  /** One word. */
  readonly reason: string;
  readonly message: string;
}
export interface Plan {
  readonly run?: Run;
  readonly replacement?: Replacement;
  /** Deleted Machines whose finalizer can be removed: their hosts are not in the cluster. */
  readonly released: readonly Machine[];
  /** Machines that have finished replacing another. */
  readonly settled: readonly Machine[];
  readonly cluster: Condition;
  readonly machines: ReadonlyMap<Machine, Condition>;
  /** When to reconcile again even if no object changes. */
  readonly requeueAt?: number;
}

const nameOf = ({ metadata }: Machine): string => metadata.name;
const namesOf = (machines: readonly Machine[]): string => machines.map(nameOf).join(',');
export const nodeNameOf = ({ metadata, spec }: Machine): string => String(spec.vars['node_name'] ?? metadata.name);
const isIn = ({ allGroups }: Machine, ...groups: readonly string[]): boolean => groups.some(group => allGroups.includes(group));
const hasNode = (machine: Machine): boolean => isIn(machine, 'masters', 'nodes');
const isLeaving = ({ metadata }: Machine): boolean => metadata.deletionTimestamp !== undefined;
const isSpare = ({ metadata, allGroups }: Machine): boolean =>
  allGroups.length === 0 && metadata.deletionTimestamp === undefined && metadata.annotations[BROKEN] === undefined;

/** Compares the spec with the observed state. Returns the next action, and the conditions of the Cluster and its Machines. */
export const planFor = (seen: Observed): Plan => {
  const { cluster, machines, nodes, now } = seen;
  const used = machines.filter(machine => isIn(machine, ...GROUPS));
  const released = machines.filter(machine => isLeaving(machine) && !used.includes(machine));
  const settled = used.filter(machine => machine.metadata.annotations[REPLACES] !== undefined && nodes?.get(nodeNameOf(machine))?.isReady);
  const states = new Map(machines.map(machine => [machine, conditionOf(machine, seen)]));
  const withCondition = (status: Condition['status'], reason: string, message: string, more: Partial<Plan> = {}): Plan => ({
    released,
    settled,
    machines: states,
    cluster: { status, reason, message },
    ...more,
  });

  const pause = pauseOf(cluster);
  if (pause !== undefined) return withCondition('Unknown', 'Paused', pause || 'paused by the annotation kplay.dev/paused');
  const settledAt = nodes === undefined && !cluster.status.founded ? settlesAt(machines) : 0;
  if (settledAt > now)
    return withCondition('False', 'Settling', 'waiting for more Machines before the bootstrap', { requeueAt: settledAt });
  const notReady = used.filter(machine => states.get(machine)!.status !== 'True');
  const wanted =
    nodes === undefined
      ? bootstrap(seen, used)
      : (replacing(seen) ?? nextRun(seen, nodes, used) ?? (notReady.length === 0 ? upkeep(seen) : undefined));
  if (wanted !== undefined && 'obstacle' in wanted) return withCondition('False', wanted.obstacle, wanted.message);
  if (wanted === undefined) {
    if (notReady.length === 0) return withCondition('True', 'AsDeclared', `${used.length} machines run ${cluster.spec.version}`);
    return withCondition('False', 'MachinesNotReady', `not ready: ${namesOf(notReady)}`, requeueWhenLost(seen, notReady));
  }
  if ('lost' in wanted) return withCondition('False', 'Replacing', wanted.reason, { replacement: wanted });
  const again = retryAt(cluster, wanted);
  if (again === undefined || again <= now) return withCondition('False', 'Running', wanted.reason, { run: wanted });
  const { message, runbook } = cluster.status.failure!;
  const next = Number.isFinite(again)
    ? `retrying at ${new Date(again).toISOString()}`
    : 'to retry, change spec.version or another field of the spec';
  return withCondition('False', 'RunFailed', `${runbook}: ${message}; ${next}`, Number.isFinite(again) ? { requeueAt: again } : {});
};

const conditionOf = (machine: Machine, { cluster, nodes }: Observed): Condition => {
  if (isLeaving(machine)) return { status: 'False', reason: 'Leaving', message: '' };
  if (machine.metadata.annotations[BROKEN] !== undefined)
    return { status: 'False', reason: 'Broken', message: machine.metadata.annotations[BROKEN] };
  if (isSpare(machine)) return { status: 'Unknown', reason: 'Spare', message: '' };
  const declared: Condition = { status: 'True', reason: 'AsDeclared', message: '' };
  if (!isIn(machine, ...GROUPS)) return declared;
  if (nodes === undefined) return { status: 'Unknown', reason: 'Unreachable', message: 'no API server of the cluster responds' };
  const found = nodes.get(nodeNameOf(machine));
  if (isNewTo(nodes, machine) || hasNewGroups(machine)) return { status: 'False', reason: 'Joining', message: '' };
  const left = machine.status.groups?.filter(group => !machine.groups.includes(group)) ?? [];
  if (left.length > 0)
    return {
      status: 'False',
      reason: 'StillIn',
      message: `the host cannot leave ${left.join(', ')} in place: delete the Machine and create it again`,
    };
  if (!found) return declared;
  if (!found.isReady) return { status: 'False', reason: 'NodeNotReady', message: '' };
  if (found.problem !== undefined) return { status: 'False', reason: 'NodeProblem', message: found.problem };
  if (found.version === cluster.spec.version) return declared;
  return { status: 'False', reason: 'OtherVersion', message: `the kubelet runs ${found.version}, not ${cluster.spec.version}` };
};

/** An etcd-only host has no Node, so its status is the only record that it has joined. */
const isNewTo = (nodes: ReadonlyMap<string, Node>, machine: Machine): boolean =>
  hasNode(machine) ? !nodes.has(nodeNameOf(machine)) : machine.status.groups === undefined;

/** A host that was added to another group, such as a worker promoted to the control plane, joins again. */
const hasNewGroups = ({ groups, status }: Machine): boolean =>
  status.groups !== undefined && !groups.every(group => status.groups!.includes(group));

/** Machines are created one after another, and the bootstrap needs all etcd members. */
const settlesAt = (machines: readonly Machine[]): number =>
  Math.max(0, ...machines.map(({ metadata }) => Date.parse(metadata.creationTimestamp))) + SETTLE_MS;
const SETTLE_MS = 10_000;

const run = (runbook: string, vars: Run['vars'], machines: readonly Machine[], reason: string): Run => ({
  runbook,
  vars,
  machines,
  reason,
});

/** Why no runbook can run: the reason and the message of the condition. */
interface Obstacle {
  readonly obstacle: string;
  readonly message: string;
}

const bootstrap = ({ cluster, unreachable = 'no API server responds' }: Observed, used: readonly Machine[]): Run | Obstacle => {
  if (cluster.status.founded) return { obstacle: 'Unreachable', message: unreachable };
  const lacking = ['etcds', 'masters'].filter(group => !used.some(machine => isIn(machine, group)));
  if (lacking.length > 0) return { obstacle: 'Incomplete', message: `no Machine is in the group ${lacking.join(' or ')}` };
  return run('site.yaml', {}, used, `bootstrap the cluster on ${namesOf(used)}`);
};

const nextRun = (
  { cluster, machines }: Observed,
  nodes: ReadonlyMap<string, Node>,
  used: readonly Machine[],
): Run | Obstacle | undefined => {
  const leaving = used.filter(isLeaving);
  if (leaving.length * 2 > used.length && !mayMostLeave(cluster))
    return {
      obstacle: 'MostLeave',
      message:
        `refusing to remove ${leaving.length} of ${used.length} machines at once. To confirm: ` +
        `kubectl annotate -n ${cluster.metadata.namespace} clusters.kplay.dev ${cluster.metadata.name} ${MOST_LEAVE}=yes`,
    };
  if (leaving.length > 0) return run('scale-in.yaml', { leaving: namesOf(leaving) }, leaving, `remove ${namesOf(leaving)}`);
  const { version } = cluster.spec;
  const others = used.filter(machine => {
    const found = nodes.get(nodeNameOf(machine));
    // A newly registered Node reports no version yet.
    return found !== undefined && found.version !== '' && found.version !== version;
  });
  if (others.length > 0) return run('upgrade.yaml', {}, others, `upgrade ${namesOf(others)} to ${version}`);
  const replacement = used.find(machine => isNewTo(nodes, machine) && machine.metadata.annotations[REPLACES] !== undefined);
  if (replacement) {
    const lost = replacement.metadata.annotations[REPLACES]!;
    return run('replace.yaml', { lost, by: nameOf(replacement) }, [replacement], `replace ${lost} with ${nameOf(replacement)}`);
  }
  const joining = used.filter(machine => isNewTo(nodes, machine) || hasNewGroups(machine));
  if (joining.length > 0) return run('scale-out.yaml', { new: namesOf(joining) }, joining, `add ${namesOf(joining)}`);
  if (cluster.status.applied !== digestOf(cluster, used)) return run('site.yaml', {}, [], 'apply the changed spec');
  const pending = machines.filter(machine => hasPendingRoles(machine));
  return pending.length > 0
    ? run('machine-roles.yaml', { on: namesOf(pending) }, pending, `apply spec.roles on ${namesOf(pending)}`)
    : undefined;
};
/** Custom roles are not applied to spare Machines. */
const hasPendingRoles = (machine: Machine): boolean =>
  machine.spec.roles.length > 0 && machine.allGroups.length > 0 && !isLeaving(machine) && machine.status.roles !== rolesDigestOf(machine);

const HOUR_MS = 3_600_000;
/** Drift and certificate expiry are not visible in any object, so they are handled on a schedule. */
const upkeep = ({ cluster: { spec, status }, now }: Observed): Run | undefined => {
  const isDue = spec.upkeepHours > 0 && now - Date.parse(status.appliedAt ?? '1970-01-01') >= spec.upkeepHours * HOUR_MS;
  return isDue ? run('upkeep.yaml', {}, [], 'correct drift and renew certificates') : undefined;
};

/** Replaces a single lost host with a spare. Several hosts that are down at once suggest a network or power failure instead. */
const replacing = ({ cluster, machines, nodes, now }: Observed): Replacement | Obstacle | undefined => {
  const notReady = notReadyOf(machines, nodes);
  const [lost] = notReady;
  if (lost === undefined || lost.since + lostAfterMs(cluster) > now) return undefined;
  const { name } = lost.machine.metadata;
  if (notReady.length > 1) {
    const names = namesOf(notReady.map(({ machine }) => machine));
    return { obstacle: 'SeveralAway', message: `${names} are all NotReady: only a single lost host is replaced automatically` };
  }
  // An interrupted replacement continues with the same spare.
  const by = machines.find(({ metadata }) => metadata.annotations[REPLACES] === name) ?? machines.find(isSpare);
  if (!by) return undefined;
  const minutes = Math.round((now - lost.since) / 60_000);
  return { lost: lost.machine, by, reason: `${name} has been NotReady for ${minutes} min: replacing it with ${nameOf(by)}` };
};
const lostAfterMs = ({ spec }: Cluster): number => (spec.lostAfterSeconds === 0 ? Number.POSITIVE_INFINITY : spec.lostAfterSeconds * 1000);
/** A cordoned Node is under maintenance, and does not count as lost. */
const notReadyOf = (machines: readonly Machine[], nodes: Observed['nodes']): readonly { machine: Machine; since: number }[] =>
  machines.flatMap(machine => {
    const found = isLeaving(machine) || !hasNode(machine) ? undefined : nodes?.get(nodeNameOf(machine));
    return found === undefined || found.isReady || found.isCordoned ? [] : [{ machine, since: found.since }];
  });
const requeueWhenLost = ({ cluster, nodes }: Observed, machines: readonly Machine[]): Pick<Plan, 'requeueAt'> => {
  const times = notReadyOf(machines, nodes).map(({ since }) => since + lostAfterMs(cluster));
  return times.some(Number.isFinite) ? { requeueAt: Math.min(...times) } : {};
};

const FIRST_PAUSE_MS = 60_000;
const LONGEST_PAUSE_MS = 3_600_000;

/** Identifies a run across retries. It leaves out the Machines, which change as a failed upgrade makes progress. */
export const runKeyOf = ({ runbook, vars }: Run): string => [runbook, ...Object.values(vars)].join(' ');
/** When a failed run may be retried; undefined if it has not failed. A failed upgrade is never retried automatically. */
const retryAt = ({ metadata, status: { failure } }: Cluster, wanted: Run): number | undefined => {
  if (!failure || failure.about !== runKeyOf(wanted) || failure.generation !== metadata.generation) return undefined;
  if (failure.runbook === 'upgrade.yaml') return Number.POSITIVE_INFINITY;
  return Date.parse(failure.time) + Math.min(FIRST_PAUSE_MS * 2 ** (failure.tries - 1), LONGEST_PAUSE_MS);
};

/** The record of a failed run in the Cluster's status. */
export const failureOf = ({ metadata, status }: Cluster, failed: Run, message: string, now: Date): Failure => {
  const [about, generation] = [runKeyOf(failed), metadata.generation];
  const before = status.failure?.about === about && status.failure.generation === generation ? status.failure.tries : 0;
  return { runbook: failed.runbook, about, generation, tries: before + 1, time: now.toISOString(), message };
};

/** Machines that need the finalizer, which keeps them until their hosts have left the cluster. */
export const withoutFinalizer = (machines: readonly Machine[]): readonly Machine[] =>
  machines.filter(machine => !isLeaving(machine) && !machine.metadata.finalizers.includes(FINALIZER));

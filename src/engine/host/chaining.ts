import { isSet } from '../../ansible/playbook/fields.ts';
import type { Node, Task } from '../../ansible/playbook/types.ts';
import type { Machine } from '../remote/targets.ts';
import type { HostState } from '../state/host-state.ts';
import { placementOf } from '../state/task-on-host.ts';
import type { ChainCandidates } from '../task/execution.ts';
import type { Batch } from './batch.ts';
import type { Cursor } from './cursor.ts';
import type { Round } from './lockstep.ts';

/*
 * Decides when a host may make changes ahead of the other hosts: no other host can notice them, and nothing that happens to another host
 * would have prevented them (docs/concepts/look-ahead.md, "Chains").
 */

const MAX_LINKS = 200;
/** For all hosts together, because their results wait in memory. */
const MAX_WAITING = 40_000;

/** How many links may follow an act in this batch; 0: none. */
export const linksAllowed = ({ context, interceptor, hosts, failureStopsOthers }: Batch): number => {
  const { io, mode, config, journal, shard } = context;
  const needsEachTurn = io.confirm !== undefined || mode.strict === true || (interceptor ?? journal?.resumed) !== undefined;
  if (failureStopsOthers || needsEachTurn || shard || config.anyErrorsFatal === true || (config.taskTimeoutSeconds ?? 0) > 0) return 0;
  return Math.min(mode.window - 1, MAX_LINKS, Math.ceil(MAX_WAITING / hosts.length));
};

/** The tasks that may be chained behind this one. `none` if not even the rest of its own loop may. */
export const chainCandidatesOf = (batch: Batch, task: Task, round: Round, { handler, remaining }: Cursor): ChainCandidates => {
  if (!isPlain(batch, task) || !batch.permits.isIdle) return 'none';
  const apart = round.shared('apart', () => new DistinctMachines(batch, task, round)).verdict();
  if (apart !== 'apart') return apart;
  // Other hosts may run different handlers, or an include or rescue of their own after the end of this list.
  const rest = handler || remaining === undefined ? [] : remaining.nodes.slice(remaining.from);
  return takeWhile(unbroken(rest), next => next.role === task.role && isPlain(batch, next));
};

/** Undefined at a block with a rescue. */
function* unbroken(nodes: readonly Node[]): Iterable<Task | undefined> {
  for (const node of nodes) {
    if (node.kind === 'task') yield node;
    else if (node.rescue.length > 0) yield undefined;
    else yield* unbroken([...node.block, ...node.always]);
  }
}
function* takeWhile(tasks: Iterable<Task | undefined>, holds: (task: Task) => boolean): Iterable<Task> {
  for (const task of tasks) {
    if (task === undefined || !holds(task)) return;
    yield task;
  }
}

/** The task runs once on its own host, sets no variable, and fails only that host and only if its change fails. */
const isPlain = (batch: Batch, task: Task): boolean => {
  const { register, changedWhen = [], failedWhen = [], until = [], loop } = task;
  const { retries, async, delegateTo, runOnce, throttle, timeout, ignoreUnreachable, anyErrorsFatal } = task;
  return (
    register === undefined &&
    [changedWhen, failedWhen, until, loop?.breakWhen ?? []].every(({ length }) => length === 0) &&
    ![retries, async, delegateTo, runOnce, throttle, timeout, ignoreUnreachable, anyErrorsFatal, task.debugger, loop?.pause].some(isSet) &&
    task.notify.every(({ value }) => isHandler(batch, value))
  );
};

/** Notifying a handler that does not exist ends the run. */
const isHandler = ({ handlers }: Batch, written: unknown): boolean =>
  typeof written === 'string' &&
  !written.includes('{') &&
  handlers.flat().some(({ name, listen }) => name?.value === written || listen.includes(written));

/** Checks that the hosts of a round are distinct machines and that none is the controller. That is known once all are connected. */
class DistinctMachines {
  readonly #unknown: HostState[];
  readonly #machines = new Set<Machine>();
  readonly #machineOf: (host: HostState) => Machine | undefined;
  #isShared = false;

  constructor(batch: Batch, task: Task, round: Round) {
    this.#unknown = round.hosts.map(name => batch.context.hosts(name));
    this.#machineOf = host => connectedMachine(batch, host, task);
  }

  verdict(): 'apart' | 'none' | 'not yet' {
    while (!this.#isShared && this.#unknown.length > 0) {
      const machine = this.#machineOf(this.#unknown.at(-1)!);
      if (machine === undefined) return 'not yet';
      this.#isShared = machine.isController || this.#machines.has(machine);
      this.#machines.add(machine);
      this.#unknown.pop();
    }
    return this.#isShared ? 'none' : 'apart';
  }
}

/** The machine that a task would run on, if it is already connected. An error here recurs when the task runs, and is reported there. */
const connectedMachine = ({ context, variables }: Batch, host: HostState, task: Task): Machine | undefined => {
  try {
    const scope = variables.scope(host, task, context.pureTemplating);
    return context.targets.known(placementOf({ context, variables, host, task, scope }, context.pureTemplating).address)?.machine;
  } catch {
    return undefined;
  }
};

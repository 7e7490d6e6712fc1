import { isSelected, type Selection } from '../../ansible/playbook/select.ts';
import type { Play, Task } from '../../ansible/playbook/types.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import { Pacing } from '../../cluster/guard/pacing.ts';
import { Permits } from '../../cluster/guard/permits.ts';
import type { Inventory } from '../../inventory/inventory.ts';
import { Batch, type HostFailure } from '../host/batch.ts';
import { HostEnded, PlayEnded } from '../host/control-flow.ts';
import { HostRunner } from '../host/host-runner.ts';
import { ShardBarrier } from '../host/shard-barrier.ts';
import { failure } from '../result/result.ts';
import type { HostState } from '../state/host-state.ts';
import type { RunContext } from '../state/run-context.ts';
import type { Variables } from '../state/variables.ts';
import type { TaskInterceptor } from '../task/interceptor.ts';
import pLimit from 'p-limit';
import { PlayKeywords } from './play-keywords.ts';

/** What all batches of a play have in common. The play has only the tasks that tags select. */
export interface PlayRun {
  readonly context: RunContext;
  readonly play: Play;
  readonly number: number;
  readonly variables: Variables;
  readonly interceptor: TaskInterceptor | undefined;
  /** The scope of the play's own keywords. */
  readonly scope: Scope;
}

/** What a batch goes through: the play itself, or the gate or rollback of a rolling play, to which tags do not apply. */
export interface Phase {
  readonly of: 'play' | 'gate' | 'rollback';
  /** Once a host has failed, the others stop at their next task. */
  readonly together: boolean;
}

/** What has ended: only the batch, the play, or the whole run. */
export type End = 'batch' | 'play' | 'run';
export interface BatchResult {
  readonly end: End;
  /** Hosts that started a task other than fact gathering. */
  readonly begun: ReadonlySet<string>;
  /** The cause of each host's failure, in order of failure. */
  readonly failures: ReadonlyMap<string, HostFailure>;
}

/**
 * Runs the hosts of a batch through one phase. A KplayError outside a task fails the batch in a rolling play, and ends the run in any
 * other.
 */
export const runBatch = async (playRun: PlayRun, hosts: readonly HostState[], phase: Phase): Promise<BatchResult> => {
  const { context, variables } = playRun;
  variables.enter(hosts);
  context.observations.enter(hosts.length);
  const batch = batchFor(playRun, hosts, phase);
  const end = await runHosts(batch).finally(() => batch.pacing.close());
  context.observations.clear();
  return { end, begun: batch.begun, failures: batch.failures };
};

const batchFor = (
  { context, play: whole, number, variables, interceptor, scope }: PlayRun,
  hosts: readonly HostState[],
  { of, together }: Phase,
): Batch => {
  const { project, config, mode, guards, io } = context;
  const play: Play = of === 'play' ? whole : { ...whole, sections: [{ name: 'tasks', nodes: whole.rolling?.[of] ?? [] }] };
  const keywords = new PlayKeywords(context, play, scope);
  const guarding = { ...guards, nameIn: nameIn(project.inventory, variables), clock: io.clock, signal: io.signal };
  const permits = new Permits({
    ...guarding,
    guardsUsed: context.guardsUsed,
    onOverride: message => context.warnOnce(message),
    ledger: context.journal,
    alone: { detach: host => batch.lockstep.detach(host), attach: host => batch.lockstep.attach(host) },
  });
  const pacing = new Pacing({ ...guarding, outages: context.outages, warn: (message, at) => context.warnOnce(message, at) }, permits);
  const batch: Batch = new Batch({
    context,
    play,
    number,
    hosts,
    permits,
    gather:
      of === 'play' && keywords.flag('gatherFacts', config.gathering !== 'explicit') ? gatherTask(play, variables.selection()) : undefined,
    handlers: play.handlers,
    label: of === 'play' ? '' : `${of}: `,
    together,
    isSelectedByTags: of === 'play',
    variables,
    interceptor,
    pacing,
    forceHandlers: keywords.flag('forceHandlers', config.forceHandlers),
    maxFailPercentage: keywords.maxFailPercentage(),
    limit: pLimit(mode.forks),
  });
  return batch;
};

/** Every host runs independently; the end of the play, or an unexpected error, ends all. */
const runHosts = async (batch: Batch): Promise<End> => {
  const { shard } = batch.context;
  const barrier = Promise.allSettled([shard && new ShardBarrier(batch, shard).run()]);
  const walks = batch.ownHosts.map(async host => {
    try {
      await new HostRunner(batch, host).run();
    } catch (error) {
      batch.lockstep.end(error instanceof Error ? error : new Error(String(error)));
      throw error;
    }
  });
  const ends = [...(await Promise.allSettled(walks)), ...(await barrier)];
  for (const [index, end] of ends.entries()) {
    if (end.status === 'fulfilled' || end.reason instanceof PlayEnded || end.reason instanceof HostEnded) continue;
    if (!batch.play.rolling) throw end.reason;
    batch.fail(batch.hosts[index]!, undefined, failure(end.reason));
  }
  if (batch.broken || batch.isLost()) return 'run';
  return ends.some(end => end.status === 'rejected' && end.reason instanceof PlayEnded) ? 'play' : 'batch';
};

/** The host's name in a group. Two names with the same address are the same machine. */
const nameIn =
  (inventory: Inventory, variables: Variables) =>
  (name: string, host: string): string | undefined => {
    const group = inventory.groups.get(name);
    const names = group ? inventory.hostsOf(group).map(each => each.name) : [];
    if (names.length === 0 || names.includes(host)) return names.find(each => each === host);
    const addressOf = (each: string): string => String(variables.hostScope(each).lookup('ansible_host') ?? each);
    const address = addressOf(host);
    return names.find(each => addressOf(each) === address);
  };

/** A task with a play's keywords and nothing of its own. */
const bareTask = (play: Play): Task => ({
  ...play.keywords,
  kind: 'task',
  at: play.at,
  implicit: false,
  actionAsWritten: 'ansible.builtin.setup',
  action: 'setup',
  args: new Map(),
  vars: new Map(),
  outerVars: [],
  includeParams: [],
  notify: [],
  listen: [],
  folders: [],
  includedFrom: [],
  outerKeywords: play.keywords,
});

/** The implicit "Gathering Facts" task. */
const gatherTask = (play: Play, selection: Selection): Task | undefined => {
  const bare = bareTask(play);
  const task: Task = {
    ...bare,
    name: { value: 'Gathering Facts', at: play.at },
    tags: ['always', ...play.keywords.tags],
    // Every host gathers its own facts, even if the play has `run_once`.
    ...(bare.runOnce && { runOnce: { value: false, at: play.at } }),
    when: play.importWhen,
    args: new Map([
      ...(play.gatherSubset ? [['gather_subset', play.gatherSubset] as const] : []),
      ...(play.gatherTimeout ? [['gather_timeout', play.gatherTimeout] as const] : []),
      ...(play.factPath ? [['fact_path', play.factPath] as const] : []),
    ]),
  };
  // As in Ansible, a play with tags gathers facts only if those are selected.
  return isSelected(play.keywords.tags.length > 0 ? play.keywords : task, selection) ? task : undefined;
};

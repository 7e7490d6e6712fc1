import { selectNodes } from '../../ansible/playbook/select.ts';
import type { Play } from '../../ansible/playbook/types.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import { KplayError } from '../../model/errors.ts';
import type { HostState } from '../state/host-state.ts';
import type { RunContext } from '../state/run-context.ts';
import { Variables } from '../state/variables.ts';
import type { TaskInterceptor } from '../task/interceptor.ts';
import { type PlayRun, runBatch } from './batch-runner.ts';
import { batchesOf } from './batch-sizes.ts';
import { runRolling } from './rolling.ts';
import { PlayKeywords } from './play-keywords.ts';

/** Runs one play, batch by batch. `ended`: no later play may start. */
export const runPlay = async (
  context: RunContext,
  written: Play,
  number: number,
  interceptor: TaskInterceptor | undefined,
): Promise<'done' | 'ended'> => {
  const { project, io } = context;
  const variables = new Variables(context, written);
  const selection = variables.selection();
  const scope = variables.playScope();
  const keywords = new PlayKeywords(context, written, scope);
  const play = {
    ...written,
    sections: written.sections.map(section => ({ ...section, nodes: selectNodes(section.nodes, selection) })),
  };
  context.warnOfReserved([...play.keywordVars.keys(), ...project.extraVars.keys()]);
  const name = keywords.name();
  const present = hostsOf(context, play, scope, name, number);
  if (present.length === 0) return 'done';
  const hosts = ordered(present, str(keywords.value(play.order) ?? 'inventory'), play.order?.at ?? play.at);
  const check = keywords.checks();
  io.emit({
    type: 'play-start',
    play: number,
    name,
    hosts: hosts.map(host => host.name),
    ...(check && { check }),
    ...(play.strategy !== 'linear' && { free: true }),
    at: play.at,
  });
  variables.begin(name, present);
  for (const host of hosts) host.beginPlay();
  const playRun: PlayRun = { context, play, number, variables, interceptor, scope };
  if (play.rolling) {
    await runRolling(playRun, play.rolling, hosts);
    return 'done';
  }
  const serial = play.serial.map(entry => context.templating.resolve(entry, scope));
  for (const batch of batchesOf(
    hosts,
    serial.flatMap(entry => (Array.isArray(entry) ? entry : [entry])).filter(size => size !== context.omit),
  )) {
    const { end } = await runBatch(playRun, batch, { of: 'play', together: false });
    if (batch.every(host => host.out)) {
      io.emit({ type: 'no-hosts', play: number, name, why: 'none left' });
      return 'ended';
    }
    if (end === 'run') return 'ended';
    if (end === 'play') break;
  }
  return 'done';
};

const hostsOf = (context: RunContext, play: Play, scope: Scope, name: string, number: number): readonly HostState[] => {
  const { project, selection, io } = context;
  const pattern = context.templating.resolve(play.hosts.value, scope);
  const parts = (Array.isArray(pattern) ? pattern : [pattern]).map(String);
  const matched = project.inventory.match(parts, selection.limit);
  for (const warning of matched.warnings) io.emit({ type: 'warning', message: warning });
  if (matched.hosts.length === 0) io.emit({ type: 'no-hosts', play: number, name, why: 'no match' });
  const states = matched.hosts.map(host => context.hosts(host.name)).filter(host => !host.out);
  if (matched.hosts.length > 0 && states.length === 0) io.emit({ type: 'no-hosts', play: number, name, why: 'none left' });
  return states;
};
const ordered = (hosts: readonly HostState[], order: string, at: Play['at']): readonly HostState[] => {
  const byName = (a: HostState, b: HostState): number => (a.name < b.name ? -1 : 1);
  if (order === 'inventory') return hosts;
  if (order === 'reverse_inventory') return hosts.toReversed();
  if (order === 'sorted') return hosts.toSorted(byName);
  if (order === 'reverse_sorted') return hosts.toSorted(byName).toReversed();
  if (order === 'shuffle') return hosts.toSorted(() => Math.random() - 0.5);
  throw new KplayError('E_SYNTAX', `invalid order '${order}': use one of inventory, reverse_inventory, sorted, reverse_sorted, shuffle`, {
    at,
  });
};

import type { AnyModule } from '../../model/catalog.ts';
import { KplayError } from '../../model/errors.ts';
import { changesOf, type SimulatedState, type Step } from '../../model/module.ts';
import { type Confirmation, mapProbes, type Probe, probesIn } from '../../model/probe.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import type { SentLink } from './chain-script.ts';
import type { ModuleRuntime } from './converge.ts';

/** A task or loop item that is evaluated ahead of time, to run in a chain. */
export interface ChainedTask {
  readonly task: Task;
  /** The loop item's number, from 1. */
  readonly item: number | undefined;
  readonly module: AnyModule;
  readonly ready: unknown;
  readonly diff: boolean;
  readonly acting: ModuleRuntime['acting'];
}
export interface Link extends SentLink {
  readonly chained: ChainedTask;
  readonly step: Step | undefined;
  /** What its probes would have returned, given the host's output for the confirmations. */
  seen(reported: readonly string[]): unknown;
}
export interface Links {
  readonly links: readonly Link[];
  /** The chain ends at a task whose probes have not been prefetched. */
  readonly needsProbes: boolean;
}

/** Confirming costs a process or two per existing file, whereas a probe costs that much for all files. */
const MAX_IDLE_IN_A_ROW = 3;
const MAX_SCRIPT_CHARS = 512 * 1024;

/** A change can be chained if it is a single script without input, time limit or special exit status. */
export const chainableStep = ([step, ...more]: readonly Step[]): Step | undefined =>
  more.length === 0 && step?.stdin === undefined && step?.timeoutMs === undefined && step?.exit !== 'any' ? step : undefined;

/**
 * The links that would follow a change, up to the last one that changes something. Assumes that the host is as observed (`recall`) and that
 * each earlier change has its simulated effect.
 */
export const linksAfter = async (
  first: SimulatedState,
  chainedTasks: AsyncIterable<ChainedTask>,
  recall: (probe: Probe) => { readonly seen: unknown } | undefined,
  most: number,
): Promise<Links> => {
  const simulatedStates = [first];
  const links: Link[] = [];
  let [acting, chars, needsProbes] = [0, 0, false];
  for await (const chained of chainedTasks) {
    const probes = chained.module.observe(chained.ready, { check: false, diff: chained.diff });
    const held = probesIn(probes).map(probe => [probe, recall(probe)] as const);
    needsProbes = held.some(([probe, one]) => one === undefined && probe.kind.confirm !== undefined);
    if (held.some(([, one]) => one === undefined || one.seen instanceof Error)) break;
    const guesses = new Map(
      held.map(([probe, one]) => [probe, simulatedStates.reduce((seen, after) => after.guess(probe, seen), one?.seen)]),
    );
    const made = linkOf(chained, probes, guesses, simulatedStates.at(-1)!);
    if (made === undefined || (chars += made.link.act?.length ?? 0) > MAX_SCRIPT_CHARS) break;
    links.push(made.link);
    if (made.link.step) {
      simulatedStates.push(made.simulated);
      acting = links.length;
    }
    if (links.length >= most || links.length - acting > MAX_IDLE_IN_A_ROW) break;
  }
  return { links: links.slice(0, acting), needsProbes };
};

/** Undefined if the task cannot be chained. That includes one that would fail: it runs on its own, in case the simulation was wrong. */
const linkOf = (
  chained: ChainedTask,
  probes: Parameters<typeof mapProbes>[0],
  guesses: ReadonlyMap<Probe, unknown>,
  lastAct: SimulatedState,
): { readonly link: Link; readonly simulated: SimulatedState } | undefined => {
  const { module, ready, diff } = chained;
  const confirmations = new Map<Probe, Confirmation>();
  for (const [probe, guess] of guesses) {
    if (lastAct.isCertain?.(probe) === true) continue;
    const confirmation = probe.kind.confirm?.(probe.subject, guess);
    if (confirmation === undefined) return undefined;
    confirmations.set(probe, confirmation);
  }
  const seen = (reported: readonly string[]): unknown => {
    const completed = [...confirmations].filter(([, { complete }]) => complete);
    const real = new Map(completed.map(([probe, { complete }], at) => [probe, complete!(reported[at] ?? '')]));
    return mapProbes(probes, probe => (real.has(probe) ? real : guesses).get(probe));
  };
  try {
    const guessed = mapProbes(probes, probe => guesses.get(probe));
    const plan = module.analyze(ready, guessed, { check: false, diff });
    const simulated = module.simulate?.(ready, guessed, plan);
    const acts = changesOf(plan).length > 0;
    const step = simulated && acts ? chainableStep(module.act(ready, guessed, plan)) : undefined;
    if (simulated === undefined || (acts && step === undefined)) return undefined;
    return { link: { chained, step, act: step?.script, confirmations: [...confirmations.values()], seen }, simulated };
  } catch (error) {
    if (error instanceof KplayError) return undefined;
    throw error;
  }
};

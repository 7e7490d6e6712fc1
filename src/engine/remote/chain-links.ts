import type { AnyModule } from '../../model/catalog.ts';
import { KplayError } from '../../model/errors.ts';
import { changesOf, type SimulatedState, type Step } from '../../model/module.ts';
import { type Confirmation, mapProbes, type Probe, probesIn } from '../../model/probe.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import type { SentLink } from './chain-script.ts';
import type { ModuleRuntime } from './converge.ts';

/** A task, or an item of its loop, evaluated before its turn. */
export interface ChainedTask {
  readonly task: Task;
  /** In a loop: which of its items, from 1. */
  readonly item: number | undefined;
  readonly module: AnyModule;
  readonly ready: unknown;
  readonly diff: boolean;
  readonly acting: ModuleRuntime['acting'];
}
export interface Link extends SentLink {
  readonly chained: ChainedTask;
  readonly step: Step | undefined;
  /** What its probes would have seen, once the host has confirmed the guesses. */
  seen(said: readonly string[]): unknown;
}
export interface Links {
  readonly links: readonly Link[];
  /** They end where nothing was looked at yet. */
  readonly needsProbes: boolean;
}

/** Confirming takes a program or two for each file that is there, and a look takes as many for all. */
const MOST_IDLE_IN_A_ROW = 3;
const MOST_SCRIPT_CHARS = 512 * 1024;

/** An act that is one script and nothing else. */
export const chainableStep = ([step, ...more]: readonly Step[]): Step | undefined =>
  more.length === 0 && step?.stdin === undefined && step?.timeoutMs === undefined && step?.exit !== 'any' ? step : undefined;

/**
 * What would follow an act, up to the last one that changes something, if all is as it was seen (`recall`) and as the acts before are guessed to leave it.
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
    if (made === undefined || (chars += made.link.act?.length ?? 0) > MOST_SCRIPT_CHARS) break;
    links.push(made.link);
    if (made.link.step) {
      simulatedStates.push(made.simulated);
      acting = links.length;
    }
    if (links.length >= most || links.length - acting > MOST_IDLE_IN_A_ROW) break;
  }
  return { links: links.slice(0, acting), needsProbes };
};

/** Undefined where it has to wait for its turn. So does one that would fail: then it fails there, unless the guess was wrong. */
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
  const seen = (said: readonly string[]): unknown => {
    const told = [...confirmations].filter(([, { complete }]) => complete);
    const real = new Map(told.map(([probe, { complete }], at) => [probe, complete!(said[at] ?? '')]));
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

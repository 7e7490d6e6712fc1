import type { AnyModule } from '../../model/catalog.ts';
import { KplayError } from '../../model/errors.ts';
import { changesOf, type Foresight, type Step } from '../../model/module.ts';
import { type Confirmation, mapProbes, type Probe, probesIn } from '../../model/probe.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import type { SentLink } from './chain-script.ts';
import type { ModuleRuntime } from './converge.ts';

/** A task, or an item of its loop, evaluated before its turn. */
export interface Follower {
  readonly task: Task;
  /** In a loop: which of its items, from 1. */
  readonly item: number | undefined;
  readonly module: AnyModule;
  readonly ready: unknown;
  readonly diff: boolean;
  readonly acting: ModuleRuntime['acting'];
}
export interface Link extends SentLink {
  readonly follower: Follower;
  readonly step: Step | undefined;
  /** What its probes would have seen, once the host has confirmed the guesses. */
  seen(said: readonly string[]): unknown;
}
export interface Links {
  readonly links: readonly Link[];
  /** They end where nothing was looked at yet. */
  readonly lacksLook: boolean;
}

/** Confirming takes a program or two for each file that is there, and a look takes as many for all. */
const MOST_IDLE_IN_A_ROW = 3;
const MOST_SCRIPT_CHARS = 512 * 1024;

/** An act that is one script and nothing else. */
export const travelling = ([step, ...more]: readonly Step[]): Step | undefined =>
  more.length === 0 && step?.stdin === undefined && step?.timeoutMs === undefined && step?.exit !== 'any' ? step : undefined;

/**
 * What would follow an act, up to the last one that changes something, if all is as it was seen (`recall`) and as the acts before are guessed to leave it.
 */
export const linksAfter = async (
  first: Foresight,
  followers: AsyncIterable<Follower>,
  recall: (probe: Probe) => { readonly seen: unknown } | undefined,
  most: number,
): Promise<Links> => {
  const foresights = [first];
  const links: Link[] = [];
  let [acting, chars, lacksLook] = [0, 0, false];
  for await (const follower of followers) {
    const probes = follower.module.observe(follower.ready, { check: false, diff: follower.diff });
    const held = probesIn(probes).map(probe => [probe, recall(probe)] as const);
    lacksLook = held.some(([probe, one]) => one === undefined && probe.kind.confirm !== undefined);
    if (held.some(([, one]) => one === undefined || one.seen instanceof Error)) break;
    const guesses = new Map(held.map(([probe, one]) => [probe, foresights.reduce((seen, after) => after.guess(probe, seen), one?.seen)]));
    const made = linkOf(follower, probes, guesses, foresights.at(-1)!);
    if (made === undefined || (chars += made.link.act?.length ?? 0) > MOST_SCRIPT_CHARS) break;
    links.push(made.link);
    if (made.link.step) {
      foresights.push(made.foresight);
      acting = links.length;
    }
    if (links.length >= most || links.length - acting > MOST_IDLE_IN_A_ROW) break;
  }
  return { links: links.slice(0, acting), lacksLook };
};

/** Undefined where it has to wait for its turn. So does one that would fail: then it fails there, unless the guess was wrong. */
const linkOf = (
  follower: Follower,
  probes: Parameters<typeof mapProbes>[0],
  guesses: ReadonlyMap<Probe, unknown>,
  lastAct: Foresight,
): { readonly link: Link; readonly foresight: Foresight } | undefined => {
  const { module, ready, diff } = follower;
  const confirmations = new Map<Probe, Confirmation>();
  for (const [probe, guess] of guesses) {
    if (lastAct.isSure?.(probe) === true) continue;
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
    const foresight = module.foresee?.(ready, guessed, plan);
    const acts = changesOf(plan).length > 0;
    const step = foresight && acts ? travelling(module.act(ready, guessed, plan)) : undefined;
    if (foresight === undefined || (acts && step === undefined)) return undefined;
    return { link: { follower, step, act: step?.script, confirmations: [...confirmations.values()], seen }, foresight };
  } catch (error) {
    if (error instanceof KplayError) return undefined;
    throw error;
  }
};

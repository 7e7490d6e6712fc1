import { KplayError } from '../../model/errors.ts';
import { type AnyPlan, type Changes, changesOf, type PredictedState, type Output } from '../../model/module.ts';
import { mapProbes, type Probe, type Probes, probesIn, type ProbeTree } from '../../model/probe.ts';
import type { Request, Response } from '../../model/session.ts';
import { STALE_STATUS } from '../../hosts/shell/startup-files.ts';
import { probeScript } from './probe-script.ts';
import type { Act, ObservationCache, Stamp } from './observation-cache.ts';
import type { LookAheadPolicy } from '../look-ahead-policy.ts';
import { becomeKey, type ExecutionContext } from './targets.ts';

/** Probes that later tasks will probably need. Whether their results are used is decided when the task runs. */
export interface PrefetchRequest {
  readonly where: ExecutionContext;
  readonly probes: readonly Probe[];
}
export type Prefetch = (where: ExecutionContext) => Promise<readonly PrefetchRequest[]>;

/** The observed state, and the changes that it needs. */
export interface Found {
  readonly seen: unknown;
  readonly plan: AnyPlan;
  readonly changes: Changes;
}

/** What prefetched probes wait for: an act, or a request that is underway and answers some of them. */
interface Place {
  readonly behind?: Act;
  readonly answered?: readonly Probe[];
}

const SPECULATION_BUDGET_MS = 5_000;
const SPECULATION_BUDGET_BYTES = 512 * 1024;

/** Runs probes on hosts. Uses valid cached results, and fetches the missing ones together with those that later tasks need. */
export class Observer {
  readonly #observations: ObservationCache;
  readonly #policy: LookAheadPolicy;
  readonly #signal: AbortSignal;

  constructor(observations: ObservationCache, policy: LookAheadPolicy, signal: AbortSignal) {
    this.#observations = observations;
    this.#policy = policy;
    this.#signal = signal;
  }

  /** The result of each probe, in its place; the first Error among them is thrown. */
  async observe<Seen>(where: ExecutionContext, probes: Probes<Seen>, prefetch?: Prefetch): Promise<Seen> {
    const wanted = probesIn(probes as ProbeTree);
    const local = wanted.filter(probe => this.#mayBeEarly(probe));
    const results = new Map<Probe, unknown>();
    this.#recall(where, local, results);
    if (results.size < local.length && where.target.machine.pending.size > 0) {
      await where.measure({ on: 'look', joined: true }, () => Promise.all(where.target.machine.pending));
      this.#recall(where, local, results);
    }
    const missing = wanted.filter(probe => !results.has(probe));
    if (missing.length > 0) for (const [probe, seen] of await this.#fetch(where, missing, prefetch)) results.set(probe, seen);
    return mapProbes(probes as ProbeTree, probe => {
      const seen = results.get(probe);
      if (seen instanceof Error) throw seen;
      return seen;
    }) as Seen;
  }

  /**
   * In a very large batch a cached result may be minutes old. That is enough to decide on no change, but before a change the probes run
   * again.
   */
  async observeToAct(
    where: ExecutionContext,
    probes: Probes<unknown>,
    analyze: (seen: unknown) => AnyPlan,
    prefetch?: Prefetch,
  ): Promise<Found> {
    const began = this.#observations.tick();
    const seen = await this.observe(where, probes, prefetch);
    const plan = analyze(seen);
    const changes = changesOf(plan);
    if (changes.length === 0 || !this.#policy.ages || !this.#observations.outdate(observationScope(where), probesIn(probes), began))
      return { seen, plan, changes };
    const now = await this.observe(where, probes, prefetch);
    const planNow = analyze(now);
    return { seen: now, plan: planNow, changes: changesOf(planNow) };
  }

  /** A probe's cached result, if it is still valid. */
  recall(where: ExecutionContext, probe: Probe): { readonly seen: unknown } | undefined {
    return this.#observations.get(observationScope(where), probe);
  }

  /** Queues prefetched probes behind a running change, in the same shell. `answered`: probes whose results the change itself provides. */
  behind(where: ExecutionContext, act: Act, prefetch: Prefetch, answered: readonly Probe[]): void {
    this.#prefetchInBackground(where, prefetch, { behind: act, answered });
  }

  /** Caches the state that a successful change leaves. `stamp` was taken before it was sent. */
  hold(where: ExecutionContext, stamp: Stamp, left: readonly PredictedState[], outputs: readonly Output[]): void {
    for (const { probe, read } of left) {
      const answer = read(outputs);
      if (answer) this.#observations.put(observationScope(where), probe, stamp, answer.seen);
    }
  }

  #mayBeEarly({ kind }: Probe): boolean {
    return kind.looksAt === 'host' || !this.#policy.onlyLocal;
  }

  #recall(where: ExecutionContext, probes: readonly Probe[], results: Map<Probe, unknown>): void {
    for (const probe of probes) {
      const held = this.#observations.get(observationScope(where), probe);
      if (held) results.set(probe, held.seen);
    }
  }

  async #fetch(where: ExecutionContext, missing: readonly Probe[], prefetch: Prefetch | undefined): Promise<ReadonlyMap<Probe, unknown>> {
    const { opened } = where.target;
    const isOpen = opened.has(becomeKey(where.become));
    const prefetches = prefetch && missing.every(({ kind }) => kind.looksAt === 'host');
    // Prefetched probes go along only in a shell that is open: a new one may fail to open.
    const along = prefetches && isOpen ? await this.#along(where, missing, prefetch) : [];
    const results = await this.#runProbes(where, missing, along);
    opened.add(becomeKey(where.become));
    if (prefetches && !isOpen) this.#prefetchInBackground(where, prefetch);
    return results;
  }

  /** The prefetched probes that can go along in the same request. Those for other users are sent separately. */
  async #along(where: ExecutionContext, missing: readonly Probe[], prefetch: Prefetch): Promise<readonly Probe[]> {
    const requests = await prefetch(where).catch((error: unknown) => {
      if (!this.#policy.withoutEffects) throw error;
      return [];
    });
    const isMine = (request: PrefetchRequest): boolean =>
      request.where.target === where.target && request.where.identity === where.identity;
    const [mine, others] = [requests.filter(isMine), requests.filter(request => !isMine(request))];
    if (others.length > 0) this.#prefetchInBackground(where, () => Promise.resolve(others), { answered: missing });
    return this.#fresh({ where, probes: mine.flatMap(({ probes }) => probes) }, where, missing);
  }

  /**
   * Prefetched probes may delay the required ones, so the request has a time limit; if it is exceeded, they are never prefetched again. A
   * required probe that failed is retried alone, as a prefetched one may have caused the failure.
   */
  async #runProbes(where: ExecutionContext, missing: readonly Probe[], along: readonly Probe[]): Promise<ReadonlyMap<Probe, unknown>> {
    const stamp = this.#observations.stamp(where.target.machine.id);
    const { script, read } = probeScript([...missing, ...along]);
    const alone = along.length === 0 || !this.#policy.withoutEffects;
    if (!alone && script.length > SPECULATION_BUDGET_BYTES) return this.#runProbes(where, missing, []);
    const options = { signal: this.#signal, task: where.task, ...(!alone && { timeoutMs: SPECULATION_BUDGET_MS }), explains: alone };
    try {
      const results = read(done(await where.measure({ on: 'look' }, () => run(where, script, options))));
      if (!alone && missing.some(probe => results.get(probe) instanceof Error)) return await this.#runProbes(where, missing, []);
      for (const [probe, seen] of results)
        if (this.#mayBeEarly(probe) && !(seen instanceof Error && along.includes(probe)))
          this.#observations.put(observationScope(where), probe, stamp, seen);
      return results;
    } catch (error) {
      if (alone || !(error instanceof KplayError) || !['E_TIMEOUT', 'E_PROBE', 'E_LIMIT'].includes(error.code)) throw error;
      excludeFromPrefetch(where, along);
      return this.#runProbes(where, missing, []);
    }
  }

  /** Prefetches in the background: within a budget, as no new user, and silently if it fails. */
  #prefetchInBackground(where: ExecutionContext, prefetch: Prefetch, place: Place = {}): void {
    const { pending } = where.target.machine;
    const sent: Promise<void> = prefetch(where)
      .then(requests => Promise.all(requests.map(request => this.#send(request, where, place))))
      .then(
        () => undefined,
        error => {
          if (!this.#policy.withoutEffects) throw error;
        },
      )
      .finally(() => pending.delete(sent));
    pending.add(sent);
    // There may be no task waiting for this promise.
    sent.catch(() => undefined);
  }

  /** Prefetched probes whose results are neither cached nor underway. */
  #fresh({ where, probes }: PrefetchRequest, from: ExecutionContext, answered: readonly Probe[]): readonly Probe[] {
    const isAnswered = (probe: Probe): boolean =>
      where.identity === from.identity && answered.some(({ kind, subject }) => kind === probe.kind && subject === probe.subject);
    const { noPrefetch } = where.target.machine;
    return probes.filter(
      probe =>
        this.#mayBeEarly(probe) &&
        !noPrefetch.has(keyOf(probe)) &&
        !isAnswered(probe) &&
        !this.#observations.get(observationScope(where), probe),
    );
  }

  async #send({ where, probes }: PrefetchRequest, from: ExecutionContext, { behind, answered = [] }: Place): Promise<void> {
    if (!where.target.opened.has(becomeKey(where.become)) && this.#policy.withoutEffects) return;
    // Only in the same shell do probes wait for the act.
    if (behind && (where.target !== from.target || becomeKey(where.become) !== becomeKey(from.become))) return;
    const fresh = this.#fresh({ where, probes }, from, answered);
    if (fresh.length === 0) return;
    const { script, read } = probeScript(fresh);
    if (script.length > SPECULATION_BUDGET_BYTES && this.#policy.withoutEffects) return;
    const stamp = this.#observations.stamp(where.target.machine.id, behind);
    const options = { signal: this.#signal, timeoutMs: SPECULATION_BUDGET_MS, speculative: true, explains: false };
    const response = await where
      .measure({ on: 'ahead' }, () => run(where, script, options))
      .catch((error: unknown) => {
        excludeFromPrefetch(where, fresh);
        throw error;
      });
    if (response.rc === STALE_STATUS) return;
    for (const [probe, seen] of read(done(response)))
      if (!(seen instanceof Error)) this.#observations.put(observationScope(where), probe, stamp, seen);
  }
}

/** A probe that exceeds the time limit would otherwise delay every task before its own. */
const excludeFromPrefetch = ({ target }: ExecutionContext, probes: readonly Probe[]): void => {
  for (const probe of probes) target.machine.noPrefetch.add(keyOf(probe));
};
const keyOf = ({ kind, subject }: Probe): string => `${kind.name}\0${subject}`;

const observationScope = ({ target, identity }: ExecutionContext): { target: string; identity: string } => ({
  target: target.machine.id,
  identity,
});

/** Probes run without stderr, which only matters when one fails: then it is run again, to explain the error. */
const run = async (
  { target, become, prelude, aside }: ExecutionContext,
  script: string,
  { explains, ...options }: Pick<Request, 'signal' | 'timeoutMs' | 'task' | 'speculative'> & { readonly explains: boolean },
): Promise<Response> => {
  const request = { script: prelude + script, ...(become && { become }), ...(aside && { aside }), ...options };
  const answer = await target.connection.run({ ...request, quiet: true });
  return answer.rc === 0 || !explains ? answer : target.connection.run(request);
};

const done = ({ rc, stdout, stderr }: Response): Buffer => {
  if (rc !== 0) throw new KplayError('E_PROBE', `probing the host failed with exit status ${rc}`, { detail: stderr.toString() });
  return stdout;
};

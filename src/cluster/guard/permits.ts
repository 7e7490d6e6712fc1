import { KplayError } from '../../model/errors.ts';
import { lock, releaseLocks } from './locks.ts';
import type { GuardClient, Granted, Peers, Refused, FinalVerdict } from './guard.ts';
import { PermitQueue } from './permit-queue.ts';
import { type Act, GATE_MS, type HeldPermit, type OwedPermit, PAUSE_MS, type PermitOptions, SETTLE_MS } from './permit-types.ts';
import { guardNamed, type IntendedAct, keyOf, type Scope, type RequiredPermit, requiredPermits } from './required-permits.ts';

/** The disruption permits of one batch of a play. Each is granted on the live state, and an exclusive one to one host at a time. */
export class Permits {
  readonly #options: PermitOptions;
  readonly #held = new Map<string, readonly HeldPermit[]>();
  readonly #turns: PermitQueue;
  #failure: unknown;

  constructor(options: PermitOptions) {
    this.#options = options;
    this.#turns = new PermitQueue(options.signal);
  }

  wouldNeed(act: IntendedAct): boolean {
    return requiredPermits(act, this.#options).length > 0;
  }
  /** Whether the operation needs a permit. Records its guards, for the removal of stale locks at the end of the run. */
  needed(act: IntendedAct, ask: () => GuardClient): boolean {
    const all = requiredPermits(act, this.#options);
    for (const { guard, group, on } of all)
      if (guard.exclusive) this.#options.guardsUsed.set(keyOf({ guard, group }), { guard, group, on, ask });
    return all.length > 0;
  }

  /**
   * Resolves when the operation may proceed. Guards are asked again for each operation, even if the host holds the permit, because the
   * cluster may have changed. Throws E_GUARD on a refusal, and the abort reason on an interruption.
   */
  async acquire(act: Act): Promise<void> {
    const taken: HeldPermit[] = [];
    try {
      const all = requiredPermits(act, this.#options);
      for (const required of all) {
        const held = this.#held.get(act.host)?.find(({ guard, on }) => guard === required.guard && on === required.on);
        if (!held) await this.#leaveOther(act.host, required);
        const permit = held ?? (await this.#turn(act, required));
        if (!held) taken.push(permit);
        if (await this.#isGrantedBehindOwed(act, permit)) continue;
        // No permit is needed: the member is already down.
        if (!held) await this.#free(taken.pop()!);
      }
      // Hand over only after all guards have granted their permits.
      for (const permit of [...(this.#held.get(act.host) ?? []), ...taken])
        if (all.some(({ guard, on }) => guard === permit.guard && on === permit.on)) await this.#handOver(act, permit);
    } catch (error) {
      for (const permit of taken) await this.#free(permit);
      throw error;
    }
    this.#keep(act.host, [...(this.#held.get(act.host) ?? []), ...taken]);
    for (const { guard, group, on, granted } of taken)
      this.#options.ledger?.granted(act.host, { guard: guard.name, group, on, down: granted.down, idle: granted.idle });
  }

  /** Restores the permit of a resumed run, with its pending health check. Each operation is still assessed again. */
  async retake(host: string, owed: OwedPermit, scope: Scope, ask: GuardClient): Promise<void> {
    const { required, granted } = fromLedger(owed, scope);
    const permit = await this.#turn({ ask, waiting: () => undefined }, required);
    this.#keep(host, [...(this.#held.get(host) ?? []), { ...permit, granted, isRetaken: true }]);
  }

  /** Takes the permit's place in the queue without an assessment. Resolves to the function that releases it. */
  reserve(required: RequiredPermit, waiting: () => void): Promise<() => void> {
    return this.#turns.take(keyOf(required), waiting);
  }
  /** A paced action has stopped a member: its host continues alone, as if it had acquired a permit. */
  adopt(host: string, permit: Pick<HeldPermit, keyof RequiredPermit | 'ask' | 'granted' | 'free' | 'recovery'>): void {
    const { guard, group, on, granted } = permit;
    this.#keep(host, [...(this.#held.get(host) ?? []), { ...permit, ownLocks: { hosts: new Set(), ended: [] }, isRetaken: true }]);
    this.#options.ledger?.granted(host, { guard: guard.name, group, on, down: granted.down });
  }
  /** The members on which the host holds this guard's permit. */
  heldBy(host: string, { guard }: RequiredPermit): readonly string[] {
    return (this.#held.get(host) ?? []).filter(held => held.guard === guard).map(({ on }) => on);
  }
  /** The error of the last member of this batch that did not recover. */
  get failure(): unknown {
    return this.#failure;
  }

  async #isGrantedBehindOwed(act: Act, held: HeldPermit): Promise<boolean> {
    if (!(await this.#isGranted(act, held))) return false;
    return !(await this.awaitOwed(act, held)) || this.#isGranted(act, held);
  }
  /** Waits for members that held the permit when the run was interrupted, and may still be down. Returns whether there were any. */
  async awaitOwed({ ask, waiting }: Act, { guard, group, on, scope }: RequiredPermit): Promise<boolean> {
    const { ledger, overrides } = this.#options;
    const others = (ledger?.owed() ?? []).filter(owed => owed.guard === guard.name && owed.group === group && owed.on !== on);
    if (!guard.exclusive || others.length === 0 || overrides.has(`${guard.name}@${on}`)) return false;
    for (const owed of others)
      await this.#awaitHealthy({ guard, group, on: owed.on, ask, granted: fromLedger(owed, scope).granted }, waiting);
    return true;
  }

  /** Check mode: assesses the operation without locking or handing over. Returns the guards' names, or throws E_GUARD. */
  async wouldAcquire(act: Act): Promise<readonly string[]> {
    const all = requiredPermits(act, this.#options);
    for (const required of all) this.#enforce(required, await this.#settle(act, required, new Set()));
    return all.map(({ guard }) => guard.name);
  }

  /** At the end of the guarded scope, waits until the member is healthy before another may be stopped. Throws E_GUARD on timeout. */
  async leave(host: string, scope: Scope, waiting: (reason: string) => void): Promise<void> {
    for (const held of this.#held.get(host) ?? []) if (held.scope === scope) await this.#end(host, held, waiting);
  }

  holdsAny(host: string): boolean {
    return (this.#held.get(host) ?? []).length > 0;
  }
  /** No host holds a permit. */
  get isIdle(): boolean {
    return this.#held.values().every(permits => permits.length === 0);
  }
  /** Whether the host holds an exclusive permit. */
  isAlone(host: string): boolean {
    return isAlone(this.#held.get(host) ?? []);
  }

  /** Releases the host's permits without a health check; the next assessment detects any member that is down. */
  async drop(host: string): Promise<void> {
    for (const held of this.#held.get(host) ?? []) await this.#release(host, held);
  }

  async #turn({ ask, waiting }: Pick<Act, 'ask' | 'waiting'>, required: RequiredPermit): Promise<HeldPermit> {
    const { guard } = required;
    const wait = (): void => waiting(`waiting for the ${guard.name} permit`);
    const free = guard.exclusive ? await this.reserve(required, wait) : (): void => undefined;
    return { ...required, ask, free, ownLocks: { hosts: new Set(), ended: [] }, granted: { permit: 'granted', down: [] } };
  }

  /** False if the operation needs no permit. */
  async #isGranted(act: Act, held: HeldPermit): Promise<boolean> {
    const { guard, ownLocks } = held;
    const before = ownLocks.hosts.size > 0 ? held.granted : undefined;
    let verdict = before ?? (await this.#settle(act, held, new Set()));
    const peers = guard.exclusive && verdict.permit !== 'not needed' ? verdict.peers : undefined;
    // Another run may have changed the cluster before it released the lock, so assess again while holding it.
    if (peers) verdict = await this.#settleAlone(act, held, peers);
    const granted = this.#enforce(held, verdict);
    // A member that was in service when the permit was first granted must be in service again at the end.
    if (granted) held.granted = { ...granted, idle: (before ?? (held.isRetaken ? held.granted : granted)).idle };
    return granted !== undefined;
  }

  /** Assesses the operation while holding the lock. */
  async #settleAlone(act: Act, held: HeldPermit, peers: Peers): Promise<FinalVerdict> {
    const { clock, signal } = this.#options;
    const { ask, waiting } = act;
    const met = await lock({ permit: held.guard.name, peers, ask, ownLocks: held.ownLocks, clock, signal, waiting });
    if ('permit' in met) return met;
    const verdict = await this.#settle(act, held, met.doubted);
    // The member list may have been incomplete while a member was down.
    const all = verdict.permit === 'not needed' ? undefined : verdict.peers;
    if (all && [...all.hosts.keys()].some(part => !peers.hosts.has(part))) return this.#settleAlone(act, held, all);
    // A member that is already down cannot be harmed, so a lock on a minority of hosts is enough for it.
    if (met.unseen && verdict.permit === 'granted' && !verdict.idle) return met.unseen;
    if (verdict.permit !== 'refused' || met.doubted.size === 0) return verdict;
    const names = [...met.doubted].join(', ');
    return {
      ...verdict,
      hint: `an interrupted run may still be working on ${names}: add the host to the inventory, so that it can be checked`,
    };
  }

  /** Repeats the assessment while the state may be transient, until the timeout. */
  async #settle(act: Act, { guard, group, on }: RequiredPermit, doubted: ReadonlySet<string>): Promise<FinalVerdict> {
    const { clock, signal } = this.#options;
    const unfit = act.image === undefined ? undefined : await guard.accepts?.(on, group, act.ask, act.image);
    if (unfit) return unfit;
    const until = clock.tick() + SETTLE_MS;
    for (;;) {
      const verdict = await guard.assess(on, group, act.ask, doubted);
      if (verdict.permit !== 'unsettled') return verdict;
      if (clock.tick() > until) return verdict.otherwise;
      act.waiting(verdict.why);
      await clock.wait(PAUSE_MS, signal);
    }
  }
  /** Undefined if no permit is needed. Throws E_GUARD on a refusal. */
  #enforce(required: RequiredPermit, verdict: FinalVerdict): Granted | undefined {
    if (verdict.permit === 'not needed') return undefined;
    return verdict.permit === 'granted' ? verdict : this.#refuse(required, verdict);
  }
  /** Only --override on the command line bypasses a refusal. */
  #refuse({ guard, on }: RequiredPermit, { why, hint }: Refused): Granted {
    const name = `${guard.name}@${on}`;
    if (!this.#options.overrides.has(name))
      throw new KplayError('E_GUARD', `${guard.name}: ${why}`, { hint: `${hint}; to proceed at your own risk: --override ${name}` });
    this.#options.onOverride(`--override ${name}: ${why}`);
    return { permit: 'granted', down: [], idle: true };
  }

  /** The VIP does not respond for a moment during a failover, so a failed handover is retried for a while. */
  async #handOver(act: Act, held: HeldPermit): Promise<void> {
    const { clock, signal } = this.#options;
    const { guard, group, on } = held;
    const until = clock.tick() + SETTLE_MS;
    for (;;) {
      const kept = await guard.handOver?.(on, group, act.ask);
      if (!kept) return;
      if (clock.tick() > until) {
        if (kept.otherwise !== 'go on') this.#refuse(held, kept.otherwise);
        return;
      }
      act.waiting(kept.why);
      await clock.wait(PAUSE_MS, signal);
    }
  }

  /** A task that visits several members, such as a loop over delegates, finishes with one before it starts on the next. */
  async #leaveOther(host: string, { guard }: RequiredPermit): Promise<void> {
    if (!guard.exclusive) return;
    for (const held of this.#held.get(host) ?? []) if (held.guard === guard) await this.#end(host, held, () => undefined);
  }
  async #end(host: string, held: HeldPermit, waiting: (reason: string) => void): Promise<void> {
    try {
      await held.recovery?.(waiting);
      await this.#awaitHealthy(held, waiting);
    } catch (error) {
      this.#failure = error;
      throw error;
    } finally {
      await this.#release(host, held);
    }
  }
  async #awaitHealthy(
    { guard, group, on, ask, granted }: Pick<HeldPermit, 'guard' | 'group' | 'on' | 'ask' | 'granted'>,
    waiting: (reason: string) => void,
  ): Promise<void> {
    const { clock, signal } = this.#options;
    const until = clock.tick() + GATE_MS;
    for (;;) {
      const { healthy, why } = await guard.health(on, group, ask, granted);
      if (healthy) {
        await guard.takeBack?.(on, group, ask);
        return this.#options.ledger?.healthy({ guard: guard.name, on });
      }
      if (clock.tick() > until)
        throw new KplayError('E_GUARD', `${guard.name}: ${on} did not recover within ${GATE_MS / 1000} s: ${why}`, {
          hint: `check ${on} (docker logs, journalctl); no other member was stopped`,
        });
      waiting(`waiting for health: ${why}`);
      await clock.wait(PAUSE_MS, signal);
    }
  }

  async #release(host: string, held: HeldPermit): Promise<void> {
    this.#keep(
      host,
      (this.#held.get(host) ?? []).filter(other => other !== held),
    );
    await this.#free(held);
  }
  #keep(host: string, permits: readonly HeldPermit[]): void {
    const before = isAlone(this.#held.get(host) ?? []);
    this.#held.set(host, permits);
    if (before !== isAlone(permits)) this.#options.alone[before ? 'attach' : 'detach'](host);
  }
  async #free({ guard, ask, ownLocks, free }: HeldPermit): Promise<void> {
    await releaseLocks(ownLocks, guard.name, ask);
    free();
  }
}

const fromLedger = ({ guard, group, on, down, idle }: OwedPermit, scope: Scope): { required: RequiredPermit; granted: Granted } => ({
  required: { guard: guardNamed(guard)!, group, on, scope },
  granted: { permit: 'granted', down, idle },
});

const isAlone = (held: readonly HeldPermit[]): boolean => held.some(({ guard }) => guard.exclusive);

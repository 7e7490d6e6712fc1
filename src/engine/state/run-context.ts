import { reservedNames } from '../../ansible/vars/reserved.ts';
import { randomBytes } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import type { Outage } from '../../cluster/guard/pacer.ts';
import type { GuardUse } from '../../cluster/guard/stale-locks.ts';
import type { Diagnostic } from '../../model/errors.ts';
import { place, type Source } from '../../model/source.ts';
import type { TaskInfo } from '../../model/event.ts';
import { isThirdParty } from '../../model/catalog.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import { moduleOf } from '../../ansible/playbook/module-choice.ts';
import { Addresses } from '../remote/address.ts';
import { ArgumentCache } from '../evaluate/arguments.ts';
import type { AsyncJob } from '../remote/async-job.ts';
import { ContentCache } from '../remote/content-cache.ts';
import { OtherShardVariables } from '../shard.ts';
import type { HostState } from './host-state.ts';
import type { Observer } from '../remote/observer.ts';
import type { ObservationCache } from '../remote/observation-cache.ts';
import type { LookAheadPolicy } from '../look-ahead-policy.ts';
import type { FlatInterceptedOptions } from '../task/interceptor.ts';
import type { Targets } from '../remote/targets.ts';
import { OMIT } from '../../ansible/value/omit.ts';
import type { Value } from '../../ansible/value/value.ts';
import { Vault } from '../../ansible/vault/vault.ts';
import type { Difference } from '../../ansible/template/difference.ts';
import { HostVariables } from '../../ansible/vars/host.ts';
import { templating, type Templating } from '../evaluate/templating.ts';
import { type Measure, measureFor, unmeasured } from '../profiling.ts';

const YIELD_INTERVAL_MS = 50;

/** What all plays of one run share. */
export class RunContext {
  readonly options: FlatInterceptedOptions;
  readonly lookAhead: LookAheadPolicy;
  readonly targets: Targets;
  readonly templating: Templating;
  /** For prefetching: refuses to evaluate what differs each time, as random numbers do. */
  readonly pureTemplating: Templating;
  readonly observations: ObservationCache;
  readonly observer: Observer;
  /** A host's state, made when first asked for. */
  readonly hosts: (name: string) => HostState;
  /** What `async` has started, by job id. */
  readonly jobs = new Map<string, AsyncJob>();
  /** What modules make once for all hosts. */
  readonly madeOnce = new Map<string, Promise<unknown>>();
  readonly contents = new ContentCache();
  readonly otherShards = new OtherShardVariables();
  /** Guards that acts of this run needed, or might have. */
  readonly guardsUsed = new Map<string, GuardUse>();
  /** Members that a paced action took down, and that are not back. */
  readonly outages = new Map<string, Outage>();
  readonly checks: ArgumentCache;
  readonly addresses: Addresses;
  /** Acts whose outcome is not known yet. */
  readonly inFlight = new Set<{ readonly task: () => TaskInfo; readonly host: string }>();
  /** The value of the magic variable `omit`. */
  readonly omit: Value;
  readonly #hostVariables = new Map<string, HostVariables>();
  /** Handlers that a warning has named as unusable. */
  readonly unusable = new Set<string>();
  readonly vault: Vault;
  readonly #warned = new Set<string>();
  #tasks = 0;
  #yieldedAtMs = 0;

  constructor(options: FlatInterceptedOptions, parts: Pick<RunContext, 'lookAhead' | 'targets' | 'observations' | 'observer' | 'hosts'>) {
    this.options = options;
    this.checks = new ArgumentCache(options.catalog.thirdParty);
    this.addresses = new Addresses(options.connection);
    this.omit = options.templar.version === '2.18' ? `__omit_place_holder__${randomBytes(20).toString('hex')}` : OMIT;
    this.vault = options.compile.vault ?? new Vault();
    this.lookAhead = parts.lookAhead;
    this.targets = parts.targets;
    const keepsUndefined = options.errorOnUndefinedVars === false;
    this.templating = templating(options.templar, {
      speculative: options.interceptor?.foresees === true,
      keepsUndefined,
      warn: message => this.warnOnce(message),
      ...(options.strict && { differ: difference => this.#warn(difference) }),
    });
    this.pureTemplating = templating(options.templar, { speculative: true, keepsUndefined });
    this.observations = parts.observations;
    this.observer = parts.observer;
    this.hosts = parts.hosts;
  }

  /** Inventory, group_vars and host_vars of the inventory and of these folders. */
  hostVariables(folders: readonly string[]): HostVariables {
    const key = folders.join('\0');
    let known = this.#hostVariables.get(key);
    if (!known) {
      const warn = ({ message, at }: Diagnostic): void => this.options.emit({ type: 'warning', message, at });
      this.#hostVariables.set(
        key,
        (known = new HostVariables(this.options.inventory, folders, {
          warn,
          vault: this.vault,
          plugins: this.options.varsPlugins?.(folders.at(-1)!),
        })),
      );
    }
    return known;
  }
  /** Measures one host's work, with --profile. */
  measure(host: string): Measure {
    return this.options.profile === true ? measureFor(host, this.options) : unmeasured;
  }
  /** For one act, in its task's turn or ahead of it: `begin` before it is sent, and until `end` its outcome is not known. */
  acting(host: string, task: Task, info: () => TaskInfo): { begin(): void; end(): void } {
    const act = { task: info, host };
    return {
      begin: () => {
        this.options.journal?.acting(host, task);
        this.inFlight.add(act);
      },
      end: () => void this.inFlight.delete(act),
    };
  }
  /** Reports why a host waits, each reason once in a row. */
  waiting(task: () => TaskInfo, host: string): (reason: string) => void {
    let told: string | undefined;
    return reason => {
      if (reason !== told) this.options.emit({ type: 'host-wait', task: task(), host, reason });
      told = reason;
    };
  }
  /** Waits, for one host. */
  wait(host: string, durationMs: number): Promise<void> {
    return this.measure(host)({ on: 'wait' }, () => this.options.clock.wait(durationMs, this.options.signal));
  }
  /** Lets signals, network and output have their turn after a long stretch of evaluating. */
  async yieldToEvents(): Promise<void> {
    const { clock, signal } = this.options;
    if (clock.tick() - this.#yieldedAtMs < YIELD_INTERVAL_MS) return;
    await setImmediate();
    this.#yieldedAtMs = clock.tick();
    signal.throwIfAborted();
  }
  #warn({ message, text, at }: Difference): void {
    this.warnOnce(text === undefined ? message : `${text.trim()}: ${message}`, at);
  }
  /** Variables that hide what Ansible or Jinja defines. */
  warnOfReserved(names: Iterable<string>): void {
    for (const name of reservedNames(names)) this.warnOnce(`Found variable using reserved name: ${name}`);
  }
  /** Warns once, however many hosts it concerns. */
  warnOnce(message: string, at?: Source): void {
    const key = `${message} ${at ? place(at) : ''}`;
    if (this.#warned.has(key)) return;
    this.#warned.add(key);
    this.options.emit({ type: 'warning', message, ...(at && { at }) });
  }
  nextTaskId(): number {
    this.#tasks += 1;
    return this.#tasks;
  }
  taskInfo(task: Task, play: number, name: string, handler: boolean): TaskInfo {
    const { action, at, args, role, tags } = task;
    const includes = action === 'include_role' ? (args.get('name') ?? args.get('role')) : undefined;
    return {
      id: this.nextTaskId(),
      play,
      name,
      action,
      handler,
      at,
      ...(tags.length > 0 && { tags }),
      ...(role && { role: role.name }),
      ...(includes && { includes: String(includes.value) }),
      ...(isThirdParty(moduleOf(task, this.options.catalog)) && { foreign: true }),
    };
  }
}

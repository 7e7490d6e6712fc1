import { randomBytes } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { moduleOf } from '../../ansible/playbook/module-choice.ts';
import type { Task } from '../../ansible/playbook/types.ts';
import type { Difference } from '../../ansible/template/difference.ts';
import { OMIT } from '../../ansible/value/omit.ts';
import type { Value } from '../../ansible/value/value.ts';
import { HostVariables } from '../../ansible/vars/host.ts';
import type { VariableSources } from '../../ansible/vars/precedence.ts';
import { reservedNames } from '../../ansible/vars/reserved.ts';
import { Vault } from '../../ansible/vault/vault.ts';
import type { Outage } from '../../cluster/guard/pacer.ts';
import type { GuardUse } from '../../cluster/guard/stale-locks.ts';
import { isThirdParty } from '../../model/catalog.ts';
import type { Clock } from '../../model/clock.ts';
import type { Diagnostic } from '../../model/errors.ts';
import type { TaskInfo } from '../../model/event.ts';
import type { Secrets } from '../../model/secrets.ts';
import { place, type Source } from '../../model/source.ts';
import { ArgumentCache } from '../evaluate/arguments.ts';
import { templating, type Templating } from '../evaluate/templating.ts';
import type { Journal } from '../journal/journal.ts';
import { LOOK_AHEAD_POLICY, type LookAheadPolicy } from '../look-ahead-policy.ts';
import type { AnsibleConfig, GuardConfig, RunIo, RunMode, RunOptions, RunProject, RunSelection } from '../options.ts';
import { type Measure, measureFor, unmeasured } from '../profiling.ts';
import { Addresses } from '../remote/address.ts';
import type { AsyncJob } from '../remote/async-job.ts';
import { ContentCache } from '../remote/content-cache.ts';
import { ObservationCache } from '../remote/observation-cache.ts';
import { Observer } from '../remote/observer.ts';
import { Targets } from '../remote/targets.ts';
import { OtherShardVariables, type Shard } from '../shard.ts';
import { HostState, Membership } from './host-state.ts';

const YIELD_INTERVAL_MS = 50;

/** How the planner changes a run in check mode. */
export interface PlanningHooks {
  /** Hides from templates the variables that only the real run will know. */
  variables(host: HostState, sources: VariableSources): VariableSources;
  /** Receives the guards' answer: their names, or E_GUARD. */
  guards(host: HostState, answer: Promise<readonly string[]>): Promise<void>;
}

/** What all plays of one run share: the parts of its options, its connections, and its caches. */
export class RunContext {
  readonly runId: string;
  readonly project: RunProject;
  readonly selection: RunSelection;
  readonly mode: RunMode;
  readonly config: AnsibleConfig;
  readonly guards: GuardConfig;
  readonly io: RunIo;
  readonly secrets: Secrets;
  readonly journal: Journal | undefined;
  readonly shard: Shard | undefined;
  /** Set while a plan is made: `ansible_check_mode` is false, and values that differ each time are not evaluated. */
  readonly planning: PlanningHooks | undefined;

  readonly templating: Templating;
  /** For look-ahead: refuses to evaluate what differs each time, such as random numbers. */
  readonly pureTemplating: Templating;
  readonly argumentCache: ArgumentCache;
  readonly vault: Vault;
  /** The value of the magic variable `omit`. */
  readonly omit: Value;

  readonly addresses: Addresses;
  readonly targets: Targets;
  readonly lookAhead: LookAheadPolicy;
  readonly observations: ObservationCache;
  readonly observer: Observer;
  readonly contents = new ContentCache();

  /** The hosts that the run has used so far. */
  readonly hostStates = new Map<string, HostState>();
  /** Background jobs (`async`), by id. */
  readonly jobs = new Map<string, AsyncJob>();
  /** The cache behind `Controller.once`. */
  readonly madeOnce = new Map<string, Promise<unknown>>();
  readonly otherShards = new OtherShardVariables();
  /** Guards that this run consulted, or might have. */
  readonly guardsUsed = new Map<string, GuardUse>();
  /** Members that a paced action took down and that have not recovered. */
  readonly outages = new Map<string, Outage>();
  /** Changes that were sent and whose outcome is not known yet. */
  readonly inFlight = new Set<{ readonly task: () => TaskInfo; readonly host: string }>();
  /** Handlers that have been reported as unusable. */
  readonly unusable = new Set<string>();

  readonly #membership = new Membership();
  readonly #hostVariables = new Map<string, HostVariables>();
  readonly #warned = new Set<string>();
  #tasks = 0;
  #yieldedAtMs = 0;

  constructor(options: RunOptions, planning: PlanningHooks | undefined) {
    const { project, mode, config, emit, ask, confirm, clock, signal } = options;
    this.runId = options.run;
    this.project = project;
    this.selection = options.selection;
    this.mode = mode;
    this.config = config;
    this.guards = options.guards;
    this.secrets = options.secrets;
    this.journal = options.journal;
    this.shard = options.shard;
    this.planning = planning;

    const keepsUndefined = config.errorOnUndefinedVars === false;
    this.templating = templating(project.templar, {
      speculative: planning !== undefined,
      keepsUndefined,
      warn: message => this.warnOnce(message),
      ...(mode.strict && { differ: difference => this.#warn(difference) }),
    });
    this.pureTemplating = templating(project.templar, { speculative: true, keepsUndefined });
    this.argumentCache = new ArgumentCache(project.catalog.thirdParty);
    this.vault = project.compile.vault ?? new Vault();
    this.omit = project.templar.version === '2.18' ? `__omit_place_holder__${randomBytes(20).toString('hex')}` : OMIT;

    this.addresses = new Addresses(options.connection);
    this.targets = new Targets(options.connector, signal);
    this.lookAhead = mode.lookAhead ?? LOOK_AHEAD_POLICY;
    this.observations = new ObservationCache(clock, this.lookAhead);
    this.observer = new Observer(this.observations, this.lookAhead, signal);
    this.io = { emit, ask, confirm, clock: invalidatingClock(clock, this.observations), signal };
    // A lookup's program or request may change a host, or wait until it has changed.
    project.templar.onExternalCall = () => this.observations.passed();
  }

  /** A host's state, created on first use. */
  hosts(name: string): HostState {
    let state = this.hostStates.get(name);
    if (!state) this.hostStates.set(name, (state = new HostState(name, this.#membership, this.config)));
    return state;
  }

  /** Inventory variables, with the group_vars and host_vars of the inventory and of these directories. */
  hostVariables(folders: readonly string[]): HostVariables {
    const key = folders.join('\0');
    let known = this.#hostVariables.get(key);
    if (!known) {
      const warn = ({ message, at }: Diagnostic): void => this.io.emit({ type: 'warning', message, at });
      this.#hostVariables.set(
        key,
        (known = new HostVariables(this.project.inventory, folders, {
          warn,
          vault: this.vault,
          plugins: this.project.varsPlugins?.(folders.at(-1)!),
        })),
      );
    }
    return known;
  }
  /** Measures one host's work, with --profile. */
  measure(host: string): Measure {
    return this.mode.profile === true ? measureFor(host, this.io) : unmeasured;
  }
  /** Tracks one change: call `begin` before it is sent. Its outcome is unknown until `end`. */
  acting(host: string, task: Task, info: () => TaskInfo): { begin(): void; end(): void } {
    const act = { task: info, host };
    return {
      begin: () => {
        this.journal?.acting(host, task);
        this.inFlight.add(act);
      },
      end: () => void this.inFlight.delete(act),
    };
  }
  /** Reports why a host waits, without repeating the same reason. */
  waiting(task: () => TaskInfo, host: string): (reason: string) => void {
    let reported: string | undefined;
    return reason => {
      if (reason !== reported) this.io.emit({ type: 'host-wait', task: task(), host, reason });
      reported = reason;
    };
  }
  /** Waits, for one host. */
  wait(host: string, durationMs: number, signal = this.io.signal): Promise<void> {
    return this.measure(host)({ on: 'wait' }, () => this.io.clock.wait(durationMs, signal));
  }
  /** Lets signals, network and output be handled during a long stretch of evaluation. */
  async yieldToEvents(): Promise<void> {
    const { clock, signal } = this.io;
    if (clock.tick() - this.#yieldedAtMs < YIELD_INTERVAL_MS) return;
    await setImmediate();
    this.#yieldedAtMs = clock.tick();
    signal.throwIfAborted();
  }
  #warn({ message, text, at }: Difference): void {
    this.warnOnce(text === undefined ? message : `${text.trim()}: ${message}`, at);
  }
  /** Warns about variables that shadow names of Ansible or Jinja. */
  warnOfReserved(names: Iterable<string>): void {
    for (const name of reservedNames(names)) this.warnOnce(`Found variable using reserved name: ${name}`);
  }
  /** Warns once, however many hosts it concerns. */
  warnOnce(message: string, at?: Source): void {
    const key = `${message} ${at ? place(at) : ''}`;
    if (this.#warned.has(key)) return;
    this.#warned.add(key);
    this.io.emit({ type: 'warning', message, ...(at && { at }) });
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
      ...(isThirdParty(moduleOf(task, this.project.catalog)) && { foreign: true }),
    };
  }
}

/** A task waits for something to change, so every wait invalidates the cached observations. */
const invalidatingClock = (clock: Clock, observations: ObservationCache): Clock => ({
  now: () => clock.now(),
  tick: () => clock.tick(),
  async wait(durationMs, signal) {
    await clock.wait(durationMs, signal);
    observations.passed();
  },
});

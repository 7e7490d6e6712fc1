import type { Journal } from '../../src/engine/journal/journal.ts';
import { run } from '../../src/engine/run/run.ts';
import type { RunOptions } from '../../src/engine/options.ts';
import type { Event } from '../../src/model/event.ts';
import { Inventory } from '../../src/inventory/inventory.ts';
import type { Action } from '../../src/model/module.ts';
import type { AnyModule } from '../../src/model/catalog.ts';
import { type CompileOptions, diskFiles, type Files } from '../../src/ansible/playbook/options.ts';
import { compilePlaybook } from '../../src/ansible/playbook/playbook.ts';
import { catalog } from '../../src/tasks/index.ts';
import { debug } from '../../src/tasks/flow/debug.ts';
import { fail } from '../../src/tasks/flow/fail.ts';
import { pause } from '../../src/tasks/flow/pause.ts';
import { setFact } from '../../src/tasks/flow/set_fact.ts';
import { waitForConnection } from '../../src/tasks/network/wait_for_connection.ts';
import { Templar } from '../../src/ansible/template/templar.ts';
import type { TemplateIo } from '../../src/ansible/template/io.ts';
import { anyModule } from '../../src/tasks/arguments/define.ts';
import { fakeModules } from './_modules.ts';
import { BREAKS, type Rule } from './_rules.ts';
import { Secrets } from '../../src/model/secrets.ts';

export interface Options {
  readonly window?: number;
  /** A rule of docs/concepts/look-ahead.md that the run breaks. */
  readonly breaks?: Rule | undefined;
  readonly forks?: number;
  readonly check?: boolean;
  readonly profile?: boolean;
  readonly resultsUnread?: boolean;
  readonly verbosity?: number;
  readonly guards?: ReadonlyMap<string, string>;
  /** Instead of HOSTS. */
  readonly hosts?: Readonly<Record<string, string>>;
  readonly tags?: readonly string[];
  readonly limit?: readonly string[];
  readonly signal?: AbortSignal;
  readonly errorOnMissingHandler?: boolean;
  /** kplay's own modules instead of the fake ones, for hosts that are shells. */
  readonly isReal?: boolean;
  readonly diff?: boolean;
  readonly journal?: Journal;
  /** Instead of the engine's own. */
  readonly run?: typeof run;
}
export interface Ran {
  readonly exitCode: number;
  /** One line an outcome or item, in the order they came: `host task status result`. */
  readonly outcomes: readonly string[];
  readonly events: readonly Event[];
}

/** Hosts by name, each with its address; a, c and d are one machine, where c is an ordinary user. */
export const HOSTS: Readonly<Record<string, string>> = { a: 'm1', b: 'm2', c: 'm1.ops', d: 'm1.alias' };

/** A playbook, as data, over the fake world. `files` are what it includes, by absolute path. */
export const runOn = async (
  world: Pick<RunOptions, 'clock' | 'connector'>,
  plays: unknown,
  options: Options = {},
  includes: Readonly<Record<string, unknown>> = {},
): Promise<Ran> => {
  const inventory = new Inventory();
  for (const [name, machine] of Object.entries(options.hosts ?? HOSTS)) {
    inventory.addHost(name, { group: 'all' });
    inventory.set(name, 'ansible_host', machine);
    inventory.set(name, 'ansible_connection', 'ssh');
    inventory.set(name, 'ansible_user', machine === 'm1.ops' ? 'ops' : 'root');
  }
  inventory.reconcile();
  const texts = new Map(Object.entries({ ...includes, '/play.yml': plays }).map(([path, data]) => [path, JSON.stringify(data)]));
  const isFolder = (path: string): boolean => [...texts.keys()].some(file => file.startsWith(`${path}/`));
  const files: Files = { ...diskFiles, exists: path => texts.has(path) || isFolder(path), read: path => texts.get(path) ?? '', isFolder };
  const host = fakeHost(world);
  const templar = new Templar(host);
  const fakes = [...fakeModules, ...[debug, fail, pause, setFact, waitForConnection].map(anyModule)] as readonly (AnyModule | Action)[];
  const modules = catalog(options.isReal ? undefined : fakes);
  const compile: CompileOptions = {
    catalog: modules,
    inspector: templar,
    rolesPath: [],
    files,
    isDefined: () => true,
    render: text => text,
  };
  const { playbook, diagnostics } = compilePlaybook('/play.yml', compile);
  const errors = diagnostics.filter(({ severity }) => severity === 'error');
  if (errors.length > 0) throw new Error(errors.map(({ message }) => message).join('\n'));
  const events: Event[] = [];
  const given: RunOptions = {
    run: 'test',
    version: '0',
    project: { playbooks: [playbook], inventory, sources: [], extraVars: new Map(), compile, files, catalog: modules, templar },
    selection: { tags: options.tags ?? [], skipTags: [], limit: options.limit ?? [] },
    mode: {
      check: options.check ?? false,
      diff: options.diff ?? false,
      verbosity: options.verbosity ?? 0,
      profile: options.profile ?? false,
      forks: options.forks ?? 1,
      window: options.window ?? 1000,
    },
    config: { forceHandlers: false, errorOnMissingHandler: options.errorOnMissingHandler ?? true },
    guards: { byGroup: options.guards ?? new Map(), overrides: new Set() },
    connection: { timeoutMs: 1000, become: false },
    connector: world.connector,
    clock: world.clock,
    resultsUnread: options.resultsUnread ?? false,
    secrets: options.journal?.secrets ?? new Secrets(),
    ...(options.journal && { journal: options.journal }),
    emit: event => events.push({ time: '', ...event } as Event),
    signal: options.signal ?? new AbortController().signal,
  };
  const { exitCode } = await (options.run ?? run)({ ...given, ...(options.breaks && BREAKS[options.breaks](given, host)) });
  return { exitCode, events, outcomes: events.flatMap(lineOf) };
};

const lineOf = (event: Event): readonly string[] => {
  if (event.type === 'recap') return [JSON.stringify(event.hosts)];
  if (event.type !== 'outcome' && event.type !== 'item') return [];
  const { task, host, status, result } = event.outcome;
  return [`${host} ${task.name} ${status} ${JSON.stringify(result)}`];
};

/** `pipe` gives another answer each time, so an evaluation too many shows. */
const fakeHost = (world: Pick<RunOptions, 'clock'>): TemplateIo => {
  let piped = 0;
  const refuse = (): never => {
    throw new Error('the fake controller has no files');
  };
  return {
    readFile: refuse,
    isVaulted: refuse,
    writeSecret: refuse,
    kind: () => undefined,
    isMount: () => false,
    aboutFile: refuse,
    realPath: path => path,
    glob: () => [],
    env: () => undefined,
    now: () => world.clock.now(),
    pipe: () => `${++piped}`,
    fetch: refuse,
    random: () => 0.5,
    parseYaml: refuse,
    parseYamlAll: refuse,
    hostNames: () => [],
  };
};

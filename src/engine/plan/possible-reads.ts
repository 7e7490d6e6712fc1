import { dirname, join } from 'node:path';
import { compileInclude } from '../../ansible/playbook/include.ts';
import { moduleOf } from '../../ansible/playbook/module-choice.ts';
import { findFile, findIncludedTasks } from '../../ansible/playbook/paths.ts';
import type { Node, RawVars, Task } from '../../ansible/playbook/types.ts';
import type { Value } from '../../ansible/value/value.ts';
import type { LayeredScope } from '../../ansible/vars/layered.ts';
import { KplayError } from '../../model/errors.ts';
import { fileAt } from '../../model/files/file-at.ts';
import { globSync, reportRead } from '../../model/files/reads.ts';
import { itemsOf, itemVars, loopControlOf } from '../evaluate/loop.ts';
import { isUnknownValue } from '../evaluate/unknown-value.ts';
import type { HostState } from '../state/host-state.ts';
import type { Turn } from '../task/interceptor.ts';
import { type Evaluate, filesMatching, namesOfExpression, namesOfTemplate, referencesIn, stringsIn } from './file-names.ts';
import { textOf } from './fingerprints.ts';
import type { Inputs } from './inputs.ts';

/** Arguments that name a file of the controller, unless the module reads it on the host. */
const SOURCE_ARGUMENTS = ['src', 'template', 'ca_cert', 'ca_key'];
const READS_ON_HOST: ReadonlySet<string> = new Set(['fetch', 'file', 'mount', 'slurp']);
const FILE_LOOKUPS = /^(?:file|fileglob|filetree|first_found|template|ini|csvfile|unvault)$/;
const MAX_SCANNED_BYTES = 1 << 20;

/** One task, or one item of its loop, as far as it can be evaluated. */
interface Subject {
  readonly batch: Turn['batch'];
  readonly host: HostState;
  readonly task: Task;
  readonly vars: RawVars;
  readonly scope: LayeredScope;
  readonly evaluate: Evaluate;
  /** Files and variables that were scanned for it. */
  readonly scanned: Set<string>;
}

/**
 * Reads the files that tasks with an unknown outcome may read, which makes them inputs of the plan. Conditions count as true, and an
 * unknown part of a file name matches anything. Errors are left to the run, which may never reach the task.
 */
export class PossibleReads {
  readonly #inputs: Inputs;
  readonly #included = new WeakMap<Task, Map<string, readonly Node[]>>();
  readonly #matches = new Map<string, readonly string[]>();
  /** Includes that are being followed: a file may include itself under a condition. */
  readonly #following = new Set<string>();
  constructor(inputs: Inputs) {
    this.#inputs = inputs;
  }

  of(batch: Turn['batch'], host: HostState, nodes: readonly Node[]): void {
    for (const node of nodes)
      if (node.kind === 'block') this.of(batch, host, [...node.block, ...node.rescue, ...node.always]);
      else if (!node.implicit) ifPossible(() => this.#task(batch, host, node));
  }

  #task(batch: Turn['batch'], host: HostState, task: Task): void {
    const { pureTemplating: templar } = batch.context;
    const outer = batch.variables.scope(host, task, templar);
    const items = ifPossible(() => {
      const all = task.loop ? itemsOf(task.loop, task.action, outer, templar) : [];
      return all.map((_item, index) => itemVars(loopControlOf(task.loop!, outer, templar), all, index));
    });
    const { args, loop, when, changedWhen = [], failedWhen = [], until = [], environment, moduleDefaults } = task;
    const texts = [
      ...[...args.values(), ...environment, ...moduleDefaults, ...(loop ? [loop.items] : [])].flatMap(({ value }) => stringsIn(value)),
      ...[...when, ...changedWhen, ...failedWhen, ...until].map(({ value }) => `{{ ${String(value)} }}`),
    ];
    for (const vars of items?.length ? items : [new Map()]) {
      const scope = outer.withTopLayer(vars, () => false);
      const evaluate: Evaluate = template => ifPossible(() => templar.resolve(template, scope));
      const subject = { batch, host, task, vars, scope, evaluate, scanned: new Set<string>() };
      for (const text of texts) this.#scan(subject, text);
      if (!items && loop && FILE_LOOKUPS.test(loop.style)) this.#files(subject, namesIn(subject, loop.items.value), 'files');
      this.#sources(subject);
    }
  }

  #sources(subject: Subject): void {
    const { batch, task, evaluate } = subject;
    const named = (...names: readonly string[]): readonly string[] => names.flatMap(name => namesIn(subject, task.args.get(name)?.value));
    if (task.action === 'include_tasks') return this.#includeTasks(subject, named('_raw_params', 'file'));
    if (task.action === 'include_role') return this.#includeRole(subject, named('name', 'role'));
    if (task.action === 'include_vars') return this.#files(subject, named('_raw_params', 'file', 'dir'), 'vars');
    const program = (line: string): string => /^\s*(?:(["'])(.*?)\1|(\S*))/.exec(line)!.slice(2).join('');
    if (task.action === 'script') return this.#files(subject, named('_raw_params', 'cmd').map(program), 'files');
    const isRemote = /^(?:true|yes)$/i.test(String(evaluate(String(task.args.get('remote_src')?.value ?? task.action === 'assemble'))));
    // Finding a third-party module reads it. Of those, only action plugins see the controller's files.
    if (moduleOf(task, batch.context.project.catalog)?.kind === 'third-party' || READS_ON_HOST.has(task.action) || isRemote) return;
    for (const name of SOURCE_ARGUMENTS)
      this.#files(subject, named(name), [task.action, name].includes('template') ? 'templates' : 'files');
  }

  /** Follows a template's lookups, includes and variables. `beside`: the directory of a template file. */
  #scan(subject: Subject, text: string, templateDirectory?: string): void {
    const { batch, host, scope, evaluate, scanned } = subject;
    const code = text.match(/\{\{.*?\}\}|\{%.*?%\}/gs)?.join('\n') ?? '';
    for (const { lookup, call, terms } of referencesIn(code)) {
      if (lookup !== 'env' && !FILE_LOOKUPS.test(lookup)) continue;
      const found = call === undefined ? undefined : evaluate(`{{ ${call} }}`);
      const names = (): readonly string[] => terms.flatMap(term => namesOfExpression(term, evaluate));
      if (lookup === 'env') this.#inputs.addValue(`${call} for ${host.name}`, textOf([found]));
      else if (found === undefined || lookup === 'template')
        this.#files(subject, names(), lookup === 'template' ? 'templates' : 'files', templateDirectory);
    }
    for (const [name] of code.matchAll(/[A-Za-z_]\w*/g)) {
      if (scanned.has(name) || name === 'hostvars' || name === 'vars') continue;
      scanned.add(name);
      const given = batch.context.project.extraVars.get(name);
      if (given !== undefined) this.#inputs.addValue(`-e ${name}`, textOf(given));
      for (const inner of ifPossible(() => stringsIn(scope.asWritten().lookup(name) ?? null)) ?? [])
        this.#scan(subject, inner, templateDirectory);
    }
  }

  #files(subject: Subject, names: readonly string[], kind: string, templateDirectory?: string): void {
    const { batch, task, scanned } = subject;
    const { files } = batch.context.project;
    const directories = templateDirectory === undefined ? task.folders : [templateDirectory, ...task.folders];
    const find = (name: string): readonly string[] | string =>
      name.includes('*')
        ? this.#matching(name, kind, [...directories, batch.variables.play.folder])
        : (findFile(name, kind, directories, batch.variables.play.folder, files).path ?? []);
    for (const path of names.filter(name => name !== '').flatMap(find)) {
      if (scanned.has(path)) continue;
      scanned.add(path);
      reportRead('tree', path);
      const found = kind === 'files' ? undefined : fileAt(path);
      if (found?.isFile() && found.size <= MAX_SCANNED_BYTES) ifPossible(() => this.#scan(subject, files.read(path), dirname(path)));
    }
  }
  #matching(...search: Parameters<typeof filesMatching>): readonly string[] {
    const key = JSON.stringify(search);
    if (!this.#matches.has(key)) {
      const { certain, loose } = filesMatching(...search);
      this.#inputs.addPaths(`the files that match ${search[0]} in ${search[1]} of ${search[2].join(', ')}`, certain);
      this.#matches.set(key, [...certain, ...loose]);
    }
    return this.#matches.get(key)!;
  }

  #includeTasks(subject: Subject, names: readonly string[]): void {
    const { batch, task } = subject;
    const { folder, handlers } = batch.variables.play;
    const isHandler = handlers.some(list => list.includes(task));
    const find = (name: string): readonly string[] | string =>
      name.includes('*')
        ? this.#matching(name, 'tasks', [...task.folders, folder]).filter(path => /\.(?:ya?ml|json)$/.test(path))
        : (findIncludedTasks(task, name, isHandler, folder, batch.context.project.files).path ?? []);
    for (const file of names.flatMap(find)) this.#follow(subject, new Map([['_raw_params', file]]), file);
  }

  #includeRole(subject: Subject, names: readonly string[]): void {
    const { batch, task, evaluate } = subject;
    const roots = [join(batch.variables.play.folder, 'roles'), ...batch.context.project.compile.rolesPath];
    const parts = [...task.args].filter(([name]) => name.endsWith('_from')).map(([name, { value }]) => [name, evaluate(String(value))]);
    const known = parts.filter((part): part is [string, string] => typeof part[1] === 'string');
    for (const role of names.flatMap(name => (name.includes('*') ? globSync(roots.map(root => join(root, name))) : name))) {
      this.#follow(subject, new Map([['name', role], ...known]));
      if (known.length < parts.length) for (const root of roots) reportRead('tree', role.startsWith('/') ? role : join(root, role));
    }
  }

  #follow({ batch, host, task, vars }: Subject, args: ReadonlyMap<string, Value>, file?: string): void {
    const target = textOf(args);
    if (this.#following.has(target)) return;
    const compiled = this.#included.get(task) ?? new Map<string, readonly Node[]>();
    this.#included.set(task, compiled);
    const key = target + textOf(vars);
    if (!compiled.has(key)) {
      const include = { task, play: batch.variables.play, handler: false, args, vars, ...(file !== undefined && { file }) };
      const { nodes = [], handlers = [] } = ifPossible(() => compileInclude(include, batch.context.project.compile)) ?? {};
      compiled.set(key, [...nodes, ...handlers.flat()]);
    }
    this.#following.add(target);
    this.of(batch, host, compiled.get(key)!);
    this.#following.delete(target);
  }
}

const namesIn = ({ evaluate }: Subject, value: Value | undefined): readonly string[] =>
  stringsIn(value ?? null).flatMap(template => namesOfTemplate(template, evaluate));

const ifPossible = <T>(work: () => T): T | undefined => {
  try {
    return work();
  } catch (error) {
    if (isUnknownValue(error) || error instanceof KplayError) return undefined;
    throw error;
  }
};

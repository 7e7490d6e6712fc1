import { join } from 'node:path';
import { KplayError } from '../../../model/errors.ts';
import { isThirdParty } from '../../../model/catalog.ts';
import type { Value } from '../../value/value.ts';
import { lineageOf, withDependencies } from '../compilation.ts';
import type { Compilation } from '../compilation.ts';
import { asText, isTemplate, scalarText } from '../fields.ts';
import { isStatement } from '../modules.ts';
import { didYouMean } from '../../../model/text/nearest.ts';
import { findFile } from '../paths.ts';
import type { Play, RawVars, Role, Task } from '../types.ts';
import { inspect } from './expressions.ts';
import type { InspectedExpression } from './expressions.ts';
import type { TemplateFile } from './files.ts';
import { sourceInFile, sourceOfWord } from './location.ts';
import { certainlyRuns } from './report.ts';
import type { Survey } from './survey.ts';
import type { Visit } from './report.ts';
import { moduleOf } from '../module-choice.ts';

/** Every name that anything in the playbook may define; undefined when something may define names that cannot be seen. */
export const definitions = (
  plays: readonly Play[],
  { visits, complete }: Survey,
  compilation: Compilation,
): ReadonlySet<string> | undefined => {
  const found = new Definitions(compilation);
  const seen = [...plays.map(play => found.play(play)), ...visits.map(({ task, play }) => found.task(task, play))];
  return complete && seen.every(Boolean) ? found.names : undefined;
};

/** What a task or a loop defines without anybody writing it down. */
const GIVEN = ['item', 'ansible_loop', 'role_name', 'role_names', 'role_path', 'services', 'packages', 'vars', 'environment'];

/** What a template file may ask about itself. */
const OF_TEMPLATES = /^template_(?:host|mtime|run_date|uid|path|fullpath|destpath)$/;

/** Collects names; its methods answer false where there may be more names than can be seen now. */
class Definitions {
  readonly names = new Set<string>(GIVEN);
  readonly #compilation: Compilation;
  readonly #layers = new Set<RawVars>();
  readonly #roles = new Set<Role>();
  readonly #paths = new Map<string, boolean>();
  constructor(compilation: Compilation) {
    this.#compilation = compilation;
  }

  play(play: Play): boolean {
    this.#layer(play.vars);
    for (const { name } of play.varsPrompt) this.names.add(name);
    for (const role of play.roles) this.#role(role);
    const files = play.varsFiles.flatMap(({ value }) => (Array.isArray(value) ? value : [value]));
    return files.map(file => this.#varsFile(file, play, [])).every(Boolean) && this.#groupVars(play.folder);
  }
  task(task: Task, play: Play): boolean {
    // Then the inventory may say anything.
    if (task.action === 'meta' && task.args.get('_raw_params')?.value === 'refresh_inventory') return false;
    for (const layer of [task.vars, ...task.outerVars]) this.#layer(layer);
    if (task.role) for (const role of lineageOf(task.role)) this.#role(role);
    if (task.register !== undefined) this.names.add(task.register);
    const looped = task.loop ? [task.loop.loopVar, task.loop.indexVar ?? task.loop.loopVar] : [];
    for (const name of looped) this.names.add(name);
    return !looped.some(isTemplate) && task.folders.map(folder => this.#groupVars(folder)).every(Boolean) && this.#module(task, play);
  }

  #role(role: Role): void {
    if (this.#roles.has(role)) return;
    this.#roles.add(role);
    for (const { defaults, vars, params, entryVars } of withDependencies(role))
      for (const layer of [defaults, vars, params, entryVars]) this.#layer(layer);
  }
  #layer(layer: RawVars): void {
    if (this.#layers.has(layer)) return;
    this.#layers.add(layer);
    for (const name of layer.keys()) this.names.add(name);
  }

  /** One that is not there defines nothing; a name made by a template may be any. */
  #varsFile(file: Value, { folder }: Play, folders: readonly string[]): boolean {
    const name = asText(file);
    if (name === undefined || isTemplate(name)) return false;
    const { path } = findFile(name, 'vars', folders, folder, this.#compilation.options.files);
    return path === undefined || this.#under(path);
  }
  /** group_vars and host_vars beside a play or a role; every file counts, whatever host it is for. */
  #groupVars(folder: string): boolean {
    return ['group_vars', 'host_vars'].map(sub => this.#under(join(folder, sub))).every(Boolean);
  }
  #under(path: string): boolean {
    const known = this.#paths.get(path) ?? this.#read(path);
    this.#paths.set(path, known);
    return known;
  }
  #read(path: string): boolean {
    const { files } = this.#compilation.options;
    if (!files.exists(path)) return true;
    if (files.isFolder(path)) return files.list(path).map(name => this.#under(join(path, name))).every(Boolean); // prettier-ignore
    const root = this.#compilation.load(path, { file: path, line: 1, col: 1 });
    for (const { key } of root?.entries() ?? []) this.names.add(scalarText(key.value));
    return root !== undefined && root.items().length === 0;
  }

  #module(task: Task, play: Play): boolean {
    const definition = moduleOf(task, this.#compilation.options.catalog);
    if (isStatement(task.actionAsWritten)) return true;
    // What others wrote may return facts of any name.
    if (definition === undefined || isThirdParty(definition)) return false;
    if (task.action === 'include_vars') return this.#includeVars(task, play);
    if (definition.kind !== 'action' || (!definition.open && definition.facts === undefined)) return true;
    for (const name of task.args.keys()) this.names.add(name);
    return !task.args.has('_variable_params') && ![...task.args.keys()].some(isTemplate);
  }
  #includeVars(task: Task, play: Play): boolean {
    const name = asText(task.args.get('name')?.value);
    if (name !== undefined && !isTemplate(name)) {
      this.names.add(name);
      return true;
    }
    const file = task.args.get('file') ?? task.args.get('_raw_params');
    return file !== undefined && !task.args.has('dir') && this.#varsFile(file.value, play, task.folders);
  }
}

/** Reports names that a task is certain to use and that nothing defines. */
export const checkNames = (
  visit: Visit,
  inspected: readonly InspectedExpression[],
  template: TemplateFile | undefined,
  known: ReadonlySet<string>,
  compilation: Compilation,
): void => {
  const { diagnostics, options } = compilation;
  const isDefined = (name: string): boolean => known.has(name) || /^(?:ansible|getent)_/.test(name) || options.isDefined(name);
  for (const { text, at, inspection, certain } of inspected) {
    if (!certain) continue;
    for (const name of inspection.required)
      if (!isDefined(name))
        diagnostics.error(
          'E_UNDEFINED',
          sourceOfWord(name, at, text.split('\n').length, compilation),
          `'${name}' is undefined`,
          didYouMean(name, known),
        );
  }
  if (!template || !certainlyRuns(visit)) return;
  for (const name of template.inspection.required) {
    if (isDefined(name) || OF_TEMPLATES.test(name)) continue;
    const message = `'${name}' is undefined, in the template of the task at ${visit.task.at.file}:${visit.task.at.line}`;
    diagnostics.error('E_UNDEFINED', sourceInFile(name, template.path, template.text), message, didYouMean(name, known));
  }
};

/** A play's `hosts` sees no host's variables. */
export const checkHosts = ({ hosts, keywordVars }: Play, compilation: Compilation): void => {
  for (const value of Array.isArray(hosts.value) ? hosts.value : [hosts.value]) {
    if (typeof value !== 'string' || !isTemplate(value)) continue;
    const inspection = inspect(value, 'text', compilation);
    if (inspection instanceof KplayError) {
      compilation.diagnostics.error(inspection.code, hosts.at, inspection.message);
      continue;
    }
    for (const name of inspection.required)
      if (!keywordVars.has(name) && !compilation.options.isDefined(name))
        compilation.diagnostics.error(
          'E_UNDEFINED',
          sourceOfWord(name, hosts.at, 1, compilation),
          `'${name}' is undefined, in the hosts of a play`,
        );
  }
};

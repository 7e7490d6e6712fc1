import * as z from 'zod';
import type { ModuleDefinition as Definition } from '../../../model/catalog.ts';
import type { Value } from '../../value/value.ts';
import type { Compilation } from '../compilation.ts';
import { holdsTemplate, isTemplate } from '../fields.ts';
import { isStatement, knownNames } from '../modules.ts';
import { didYouMean } from '../../../model/text/nearest.ts';
import { unresolvedMessage } from '../action.ts';
import { argumentMessage } from '../arguments/argument-message.ts';
import type { Task } from '../types.ts';
import { canonical, literal, moduleOf } from '../module-choice.ts';
import type { Visit } from './report.ts';
import { sourceOfArgument } from './location.ts';
import { certainlyRuns, report } from './report.ts';

/** Arguments against the module's own schema: unknown names, missing ones, and literal values that no conversion makes right. */
export const checkArguments = (visit: Visit, compilation: Compilation): void => {
  const { task } = visit;
  const { catalog } = compilation.options;
  // Which module a template names shows in the run.
  if (isStatement(task.actionAsWritten) || isTemplate(task.actionAsWritten)) return;
  const definition = moduleOf(task, catalog);
  if (definition) return checkAgainst(definition, visit, compilation);
  if (isMissing(visit, compilation) && compilation.options.runsNothing === true) return;
  const name = task.actionAsWritten;
  if (task.isAnsibles)
    return report(visit, compilation, 'E_SYNTAX', task.at, `the Ansible module '${name}' is not installed on the controller`, INSTALL);
  const meant = didYouMean(name, knownNames(catalog));
  if (isMissing(visit, compilation)) report(visit, compilation, 'E_SYNTAX', task.at, `kplay has no module '${name}'`, meant ?? INSTALL);
  else report(visit, compilation, 'E_SYNTAX', task.at, unresolvedMessage(name), meant);
};

const INSTALL = "install Ansible and the module's collection on the controller: kplay runs their modules and action plugins";

/** Ansible may know it. */
const isMissing = ({ task: { actionAsWritten } }: Visit, compilation: Compilation): boolean => compilation.isAnsibleOnly(actionAsWritten);

/** Modules that kplay has not got, each where it is first used. */
export const countMissing = (visits: readonly Visit[], compilation: Compilation): void => {
  const missing = visits.filter(visit => isMissing(visit, compilation)).map(({ task }) => task);
  for (const [name, [first, ...others] = []] of Map.groupBy(missing, ({ actionAsWritten }) => actionAsWritten)) {
    const uses = others.length === 0 ? '1 task' : `${others.length + 1} tasks`;
    if (first) compilation.diagnostics.warn('E_SYNTAX', first.at, `kplay has no module '${name}': ${uses}`);
  }
};

const checkAgainst = (definition: Definition, visit: Visit, compilation: Compilation): void => {
  const { shape } = definition.args;
  const given = new Set<string>();
  for (const [name, { value, at }] of visit.task.args) {
    if (name === '_variable_params' || isTemplate(name)) continue;
    const key = canonical(name, definition);
    given.add(key);
    if (shape[key]) checkValue({ name: key, value, at }, definition, visit, compilation);
    else if (definition.open !== true && definition.standsFor === undefined) unknown({ name, value, at }, definition, visit, compilation);
  }
  checkMissing(given, definition, visit, compilation);
};

interface Argument {
  readonly name: string;
  readonly value: Value;
  readonly at: Task['at'];
}

const unknown = ({ name, value, at }: Argument, definition: Definition, visit: Visit, compilation: Compilation): void => {
  const takes = [...Object.keys(definition.args.shape), ...Object.keys(definition.aliases ?? {})].filter(key => !key.startsWith('_'));
  const message = `Unsupported parameters for (${definition.name}) module: ${name}. Supported parameters include: ${takes.toSorted().join(', ')}.`;
  // A template may come to `omit`.
  const certain = certainlyRuns(visit) && !holdsTemplate(value);
  report(visit, compilation, 'E_ARGS', sourceOfArgument(name, at, compilation), message, didYouMean(name, takes), certain);
};

const checkValue = ({ name: key, value, at }: Argument, definition: Definition, visit: Visit, compilation: Compilation): void => {
  const isRaw = definition.kind === 'action' && definition.raw?.includes(key);
  const plain = isRaw || value === null || holdsTemplate(value) ? undefined : literal(value);
  if (plain === undefined) return;
  const parsed = z.safeParse(definition.args.shape[key] ?? z.unknown(), plain);
  if (parsed.success) return;
  const why = parsed.error.issues.map(({ message }) => argumentMessage(key, plain, message)).join('; ');
  report(visit, compilation, 'E_ARGS', at, `${definition.name}: ${why}`);
};
const checkMissing = (given: ReadonlySet<string>, definition: Definition, visit: Visit, compilation: Compilation): void => {
  const { task } = visit;
  if (task.args.has('_variable_params') || task.moduleDefaults.some(({ value }) => mayDefault(value, task))) return;
  const missing = Object.entries(definition.args.shape).filter(([key, type]) => !given.has(key) && !z.safeParse(type, undefined).success);
  if (missing.length === 0) return;
  const names = missing.map(([key]) => (key === definition.freeForm || key === '_raw_params' ? 'free-form text' : key));
  report(visit, compilation, 'E_ARGS', task.at, `${definition.name}: missing required arguments: ${names.toSorted().join(', ')}`);
};
const mayDefault = (value: Task['moduleDefaults'][number]['value'], { action }: Task): boolean =>
  value instanceof Map && [...value.keys()].some(key => /^group\/|\{/.test(String(key)) || String(key).split('.').at(-1) === action);

import { KplayError } from '../../../model/errors.ts';
import type { Source } from '../../../model/source.ts';
import type { Value } from '../../value/value.ts';
import type { Compilation } from '../compilation.ts';
import { asText, isTemplate } from '../fields.ts';
import { isStatement } from '../modules.ts';
import type { Inspection } from '../options.ts';
import type { Located, Play, Task } from '../types.ts';
import { sourceInValue } from './location.ts';
import { certainlyRuns, loopCertainlyRuns, report } from './report.ts';
import type { Visit } from './report.ts';
import { moduleOf } from '../module-choice.ts';

/** A template or condition of a task that could be looked at. */
export interface InspectedExpression {
  readonly text: string;
  readonly at: Source;
  readonly inspection: Inspection;
  /** It is evaluated wherever the task is reached, so that an undefined name in it fails the run. */
  readonly certain: boolean;
}

type Kind = 'text' | 'condition';
interface Expression {
  readonly text: string;
  readonly at: Source;
  readonly kind: Kind;
  readonly certain: boolean;
}

/** Looks at every expression of a task; what does not parse is reported. */
export const inspectExpressions = (visit: Visit, compilation: Compilation): readonly InspectedExpression[] =>
  expressionsOf(visit, compilation).flatMap(({ text, at, kind, certain }): InspectedExpression[] => {
    const inspection = inspect(text, kind, compilation);
    if (!(inspection instanceof KplayError)) return [{ text, at, inspection, certain }];
    const place = kind === 'text' ? sourceInValue(text, inspection, at, compilation) : at;
    report(visit, compilation, inspection.code, place, inspection.message, undefined, certain);
    return [];
  });

/** Templates of `rolling:` that do not parse: some are evaluated only when half of the fleet is done. */
export const checkRolling = ({ rolling }: Play, compilation: Compilation): void => {
  const { canary, batch, partitions, maxUnavailable, unavailable, soak } = rolling ?? {};
  for (const { value, at } of [canary, batch, partitions, maxUnavailable, unavailable, soak].filter(each => each !== undefined)) {
    const text = isTemplate(value) ? asText(value) : undefined;
    const found = text === undefined ? undefined : inspect(text, 'text', compilation);
    if (text !== undefined && found instanceof KplayError)
      compilation.diagnostics.error(found.code, sourceInValue(text, found, at, compilation), found.message);
  }
};

export const inspect = (text: string, kind: Kind | 'file', { options }: Compilation): Inspection | KplayError => {
  try {
    return options.inspector.inspect(text, kind);
  } catch (error) {
    if (error instanceof KplayError) return error;
    throw error;
  }
};

const expressionsOf = (visit: Visit, compilation: Compilation): readonly Expression[] => {
  const { task, certainlyReached } = visit;
  const certain = certainlyRuns(visit);
  const conditions = (list: readonly Located[], firstIsCertain: boolean): readonly Expression[] =>
    list.flatMap(({ value, at }, index) => textsOf(value, at, 'condition', firstIsCertain && index === 0));
  // with_first_found passes over names that are undefined.
  const looped = task.loop
    ? templates(task.loop.items, certainlyReached && task.when.length === 0 && task.loop.style !== 'first_found')
    : [];
  return [
    ...looped,
    ...conditions(task.when, certainlyReached && loopCertainlyRuns(task)),
    ...conditions([...(task.changedWhen ?? [])], false),
    ...conditions([...(task.failedWhen ?? [])], false),
    ...conditions([...(task.until ?? [])], false),
    ...keywords(task).flatMap(each => templates(each, certain)),
    ...argumentsOf(task, compilation).flatMap(each => templates(each, certain)),
  ];
};
const keywords = (task: Task): readonly Located[] =>
  [...task.environment, task.becomeUser, task.delegateTo, task.become].filter(each => each !== undefined);

/** Arguments that the engine templates: not those the module templates itself, and not those of an include. */
const argumentsOf = (task: Task, { options }: Compilation): readonly Located[] => {
  const definition = moduleOf(task, options.catalog);
  if (isStatement(task.actionAsWritten)) return [];
  const raw = definition?.kind === 'action' ? (definition.raw ?? []) : [];
  return [...task.args].filter(([name]) => !raw.includes(definition?.aliases?.[name] ?? name)).map(([, value]) => value);
};

const templates = ({ value, at }: Located, certain: boolean): readonly Expression[] => textsOf(value, at, 'text', certain);

/** Texts in a value; a condition is always one, anything else only with a template in it. */
const textsOf = (value: Value, at: Source, kind: Kind, certain: boolean): readonly Expression[] => {
  if (Array.isArray(value)) return value.flatMap(item => textsOf(item, at, kind, certain));
  if (value instanceof Map) return [...value.values()].flatMap(item => textsOf(item, at, kind, certain));
  const text = typeof value === 'string' ? asText(value) : undefined;
  if (text === undefined || text === '' || (kind === 'text' && !isTemplate(text))) return [];
  return [{ text, at, kind, certain }];
};

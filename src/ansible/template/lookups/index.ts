import { withoutCollection } from '../../../model/builtin.ts';
import { extendError, KplayError } from '../../../model/errors.ts';
import { ANSIBLE_ERROR, isPluginError, LOOKUP_ERROR, OPTIONS_ERROR, PluginError } from '../../python/plugin-error.ts';
import type { NamedArguments } from '../../value/call.ts';
import { isText, VerbatimText, textOf, isTruthy } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import { markTainted } from '../../value/scope.ts';
import { Undefined, type Value } from '../../value/value.ts';
import { firstUndefined } from '../native-result.ts';
import type { EvaluationContext } from '../evaluation.ts';
import type { Lookup } from '../evaluation.ts';
import { fileLookups } from './file.ts';
import { listLookups } from './list.ts';
import { password } from './password.ts';
import { sequence } from './sequence.ts';
import { url } from './url.ts';
import { variableLookups } from './variables.ts';

const lookups: ReadonlyMap<string, Lookup> = new Map(
  Object.entries({ ...fileLookups, ...listLookups, ...variableLookups, password, sequence, url }),
);
/** One of kplay's own. */
export const findLookup = (name: string): Lookup | undefined => lookups.get(withoutCollection(name));
export const lookupNames = (): Iterable<string> => lookups.keys();
/** Lookups whose answer may differ from one moment to the next; those that are not kplay's own may all be such. */
const IMPURE: ReadonlySet<string> = new Set(['password', 'pipe', 'lines', 'url', 'random_choice']);
export const isImpureLookup = (name: string): boolean => !findLookup(name) || IMPURE.has(withoutCollection(name));

const OPTIONS = ['wantlist', 'errors', 'allow_unsafe'];

/** A lookup's answers as a list: what `with_<name>` loops over. */
export const lookupList = (name: string, terms: readonly Value[], named: NamedArguments, context: EvaluationContext): readonly Value[] => {
  const find = context.services.lookup(name);
  if (!find) throw context.services.missingLookup(name);
  for (const term of terms) if (term instanceof Undefined && !term.lenient) throw new KplayError('E_UNDEFINED', term.message);
  return find(terms, named, context);
};

/** Lookups that handle undefined arguments themselves. */
const SEE_UNDEFINED: ReadonlySet<string> = new Set(['env', 'first_found']);

/** Until 2.18 terms are templated once more (listify_lookup_plugin_terms). Tainted ones are not. */
const templated = (terms: readonly Value[], context: EvaluationContext): readonly Value[] =>
  context.native || context.isTainted() ? terms : terms.map(term => context.services.render(term, context));

const UNHANDLED = 'An unhandled exception occurred while running the lookup plugin';
/** An error is wrapped once: each wrapping doubles the message, and lookups may be nested hundreds deep. */
const isHandled = (error: KplayError): boolean =>
  error.code !== 'E_TEMPLATE' ||
  error.message.startsWith(UNHANDLED) ||
  isPluginError(error, LOOKUP_ERROR) ||
  isPluginError(error, OPTIONS_ERROR);
const unhandled = (error: KplayError, name: string): string =>
  `${UNHANDLED} '${name}'. Error was a <class '${error instanceof PluginError ? error.classes[0] : ANSIBLE_ERROR}'>, original message: ${error.message}`;

/** lookup(name, …): answers joined by commas when they are text, the sole one as it is, a list with `wantlist`. */
export const lookup = (name: string, terms: readonly Value[], named: NamedArguments, context: EvaluationContext): Value => {
  const missing = context.native && !SEE_UNDEFINED.has(withoutCollection(name)) ? firstUndefined(terms, named) : undefined;
  if (missing) return missing;
  const wantList = isTruthy(named.get('wantlist') ?? false);
  const errors = str(named.get('errors') ?? 'strict');
  const rest = new Map([...named].filter(([option]) => !OPTIONS.includes(option)));
  let found: readonly Value[];
  try {
    found = lookupList(name, templated(terms, context), rest, context);
  } catch (error) {
    if (!(error instanceof KplayError)) throw error;
    const message = isHandled(error) || !context.services.lookup(name) ? undefined : unhandled(error, name);
    if (
      error.code === 'E_UNDEFINED' ||
      error.code === 'E_ARGS' ||
      isPluginError(error, OPTIONS_ERROR) ||
      (errors !== 'ignore' && errors !== 'warn')
    )
      throw message === undefined ? error : extendError(error, { message: `${message}. ${error.message}` });
    if (errors === 'warn') context.onWarning?.(message ?? `Lookup failed but the error is being ignored: ${error.message}`);
    return wantList ? [] : null;
  }
  const isTrusted = isTruthy(named.get('allow_unsafe') ?? false);
  // 2.18 returns trusted answers as they are.
  if (found.length === 0 || (isTrusted && !context.native)) return [...found];
  if (!isTrusted) markTainted(context.scope);
  if (wantList) return [...found];
  if (found.every(isText)) {
    const text = found.map(textOf).join(',');
    return found[0] instanceof VerbatimText ? new VerbatimText(text) : text;
  }
  const [only] = found;
  return found.length === 1 && only !== undefined ? only : [...found];
};

import { parseLiteral } from '../value/literal.ts';
import { undefinedError } from '../value/errors.ts';
import { Bytes, isList, RangeOrView, VerbatimText } from '../value/kinds.ts';
import { Moment } from '../value/datetime.ts';
import { str, toText } from '../value/repr.ts';
import { markUnsafe, UnsafeText } from '../value/unsafe.ts';
import { VaultedText } from '../value/vaulted.ts';
import { Float, Tuple, Undefined, type Value } from '../value/value.ts';

/** How a template's pieces become its result. */
export type JoinPieces = (pieces: readonly Value[]) => Value;

/** Printing an undefined value is an error, at any depth. What an inline `if` without `else` gives is not. */
export const requireAllDefined = (value: Value): Value => {
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof Undefined) {
    if (!value.lenient) throw undefinedError(value);
  } else if (Array.isArray(value)) value.forEach(requireAllDefined);
  else if (value instanceof Map) for (const item of value.values()) requireAllDefined(item);
  return value;
};
/** What Ansible 2.18 prints of a value: nothing for None, a list for what can only be iterated. */
const toPrinted = (value: Value): Value => {
  if (value === null || value instanceof Undefined) return '';
  return value instanceof RangeOrView && value.typeName !== 'set' ? [...value] : value;
};

const joined = (pieces: readonly Value[]): string => pieces.map(piece => toText(toPrinted(piece))).join('');
/** The result of a template file is always text. */
export const textResult: JoinPieces = joined;

/** Whether a value's repr would be read back as the same value: then there is no need to write and read it. */
const readsBackEqual = (value: Value): boolean => {
  if (value === null || typeof value !== 'object' || value instanceof UnsafeText) return true;
  // Ansible 2.18 turns a container with a date into its repr; 2.19 keeps the container.
  if (value instanceof Moment) return true;
  if (value instanceof Float) return Number.isFinite(value.value);
  if (value instanceof Map) return [...value].every(([key, item]) => readsBackEqual(key) && readsBackEqual(item));
  return (isList(value) || value instanceof Tuple) && value.every(readsBackEqual);
};

/**
 * Playbook strings: what reads as a list, a dict or a bool becomes one (Ansible's ansible_eval_concat); a sole piece of VerbatimText stays
 * as it is. `{{ 1 }}` is therefore '1', and `{{ [1] }}` a list.
 */
export const playbookResult: JoinPieces = pieces => {
  const only = pieces.length === 1 ? toPrinted(pieces[0] ?? null) : undefined;
  if (only !== undefined) {
    if (only instanceof VaultedText) return markUnsafe(playbookResult([only.text]));
    if (only instanceof VerbatimText && !(only instanceof Bytes)) return only;
    if ((isList(only) || only instanceof Map) && readsBackEqual(only)) return only;
    if (typeof only === 'boolean' || only instanceof RangeOrView) return only;
  }
  const text = joined(pieces);
  const first = text[0];
  if (first !== '{' && first !== '[' && text !== 'True' && text !== 'False') return text;
  const value = parseLiteral(text, { json: true });
  return value === undefined ? text : value;
};

/** With the setting `jinja2_native` None is printed too, even in template files. */
export const typedTextResult: JoinPieces = pieces => pieces.map(piece => toText(piece === null ? piece : toPrinted(piece))).join('');
/** Text that was put together, which is no literal and so never becomes anything else. */
export class JoinedText extends VerbatimText {
  override readonly typeName = 'str';
}
/** literal_eval refuses a text that begins with blanks. */
const INDENTED = /^(?:[ \t]*\n)*[ \t]+\S/;
/**
 * Playbook strings with that setting (Ansible's ansible_native_concat): a single piece keeps its type, and all text that is a literal
 * becomes what it spells.
 */
export const typedResult: JoinPieces = pieces => {
  const [only = null] = pieces;
  if (pieces.length < 2) {
    if (only instanceof VaultedText) return markUnsafe(only.text);
    if (only instanceof RangeOrView) return toPrinted(only);
    if (typeof only !== 'string') return only;
  }
  const text = str(typedTextResult(pieces));
  const value = INDENTED.test(text) ? undefined : parseLiteral(text);
  if (value !== undefined && typeof value !== 'string') return value;
  // A literal of text keeps its quotes.
  const quote = value === undefined ? '' : text.charAt(0);
  const made = quote + (value ?? text) + quote;
  return pieces.length < 2 ? made : new JoinedText(made);
};

const newlines = (text: string): number => /\n*$/.exec(text)?.[0].length ?? 0;
/** Ansible gives back the newlines at a text's end that Jinja takes away. */
export const withNewlinesOf = (source: string, result: Value, newline: string): Value => {
  if (!(typeof result === 'string' || result instanceof VerbatimText) || !source.endsWith('\n')) return result;
  const text = toText(result);
  const missing = newlines(source) - newlines(text);
  return missing > 0 ? text + newline.repeat(missing) : result;
};

/** Replaces each VerbatimText by its string: only variables keep the type. */
export const unwrapTexts = (value: Value): Value => {
  if (value instanceof VerbatimText) return value.text;
  if (Array.isArray(value) && value.some(item => unwrapTexts(item) !== item)) return value.map(unwrapTexts);
  if (value instanceof Map && [...value.values()].some(item => unwrapTexts(item) !== item))
    return new Map([...value].map(([key, item]) => [key, unwrapTexts(item)]));
  return value;
};

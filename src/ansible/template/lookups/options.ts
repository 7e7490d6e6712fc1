import { LOOKUP_ERROR, OPTIONS_ERROR, PluginError } from '../../python/plugin-error.ts';
import { isYes } from '../../value/boolean.ts';
import type { NamedArguments } from '../../value/call.ts';
import { evaluationError, requireDefined } from '../../value/errors.ts';
import { isMapping, isNumber, isSequence, isText, pairsOf, textOf, toNumber } from '../../value/kinds.ts';
import { repr, str } from '../../value/repr.ts';
import { parseFloatText } from '../../value/text/parse-float.ts';
import { parsePairs, unquote } from '../../value/text/split-arguments.ts';
import type { Value } from '../../value/value.ts';

export const lookupError = (message: string): PluginError => new PluginError([LOOKUP_ERROR], message);
export const optionsError = (message: string): PluginError => new PluginError([OPTIONS_ERROR], message);

/** The `name=value` pairs in a term, and its other words under `_raw_params`. */
export const inlineOptions = (term: string): ReadonlyMap<string, string> => {
  const pairs = parsePairs(term, false);
  if (!pairs) throw evaluationError(`failed at splitting arguments, either an unbalanced jinja2 block or quotes: ${term}`);
  return pairs;
};

/** A lookup's options, converted to their documented types as Ansible's configuration manager does. None counts as unset. */
export class LookupOptions {
  readonly #lookup: string;
  readonly #given: NamedArguments;
  constructor(lookup: string, given: NamedArguments) {
    this.#lookup = lookup;
    this.#given = given;
  }

  with(more: Iterable<readonly [string, Value]>): LookupOptions {
    return new LookupOptions(this.#lookup, new Map([...this.#given, ...more]));
  }
  raw(name: string): Value | undefined {
    return requireDefined(this.#given.get(name) ?? null) ?? undefined;
  }
  flag(name: string, otherwise: boolean): boolean {
    return isYes(this.raw(name) ?? otherwise);
  }
  text(name: string): string | undefined {
    const value = this.raw(name);
    if (value === undefined) return undefined;
    if (!isText(value) && !isNumber(value)) throw this.#invalid(name, 'string', value);
    return str(value);
  }
  choice(name: string, choices: readonly string[]): string | undefined {
    const value = this.text(name);
    if (value === undefined || choices.includes(value)) return value;
    throw optionsError(
      `Invalid value "${value}" for configuration option "${this.#entry(name)} ", valid values are: ${choices.join(', ')}`,
    );
  }
  number(name: string): number | undefined {
    const value = this.raw(name);
    if (value === undefined) return undefined;
    const number = isNumber(value) ? toNumber(value) : isText(value) ? numberIn(textOf(value).trim()) : undefined;
    if (number === undefined) throw this.#invalid(name, 'float', value);
    return number;
  }
  integer(name: string): number | undefined {
    const number = this.number(name);
    if (number !== undefined && !Number.isInteger(number)) throw this.#invalid(name, 'int', this.raw(name)!);
    return number;
  }
  list(name: string): readonly Value[] | undefined {
    const value = this.raw(name);
    if (value === undefined || isSequence(value)) return value;
    if (!isText(value)) throw this.#invalid(name, 'list', value);
    return textOf(value)
      .split(',')
      .map(item => unquote(item.trim()));
  }
  dict(name: string): ReadonlyMap<string, Value> {
    const value = this.raw(name) ?? new Map();
    if (!isMapping(value)) throw this.#invalid(name, 'dictionary', value);
    return new Map(pairsOf(value).map(([key, item]) => [str(key), item]));
  }

  #entry(name: string): string {
    return `plugin_type: lookup plugin: ${this.#lookup} setting: ${name}`;
  }
  #invalid(name: string, type: string, value: Value): PluginError {
    return optionsError(
      `Invalid type for configuration option ${this.#entry(name)} (from Direct): Invalid type provided for "${type}": ${repr(value)}`,
    );
  }
}

/** The documentation of `sequence` promises hexadecimal numbers. */
const numberIn = (text: string): number | undefined => {
  const [, sign, hex] = /^(-?)(0x[\da-f]+)$/i.exec(text) ?? [];
  return hex === undefined ? parseFloatText(text) : Number(hex) * (sign === '' ? 1 : -1);
};

import { pythonRegex } from '../../value/text/python-regex.ts';
import { isList, isTruthy } from '../../value/kinds.ts';
import { str } from '../../value/repr.ts';
import type { Value } from '../../value/value.ts';
import type { EvaluationContext } from '../evaluation.ts';
import type { Lookup } from '../evaluation.ts';
import { isYes } from '../../value/boolean.ts';
import { lookupError, LookupOptions, optionsError } from './options.ts';
import { readText } from './search.ts';

type Section = Map<string, string | null>;
interface Reading {
  readonly caseSensitive: boolean;
  readonly allowNoValue: boolean;
}

const DEFAULT_SECTION = 'DEFAULT';
const fail = (what: string): never => {
  throw lookupError(what);
};

/** One line after another, as Python's configparser takes them: an indented line goes on with the value above. */
class IniReader {
  readonly sections = new Map<string, Section>([[DEFAULT_SECTION, new Map()]]);
  readonly #reading: Reading;
  #section: Section | undefined;
  #option: string | undefined;
  #indent = 0;
  constructor(text: string, reading: Reading) {
    this.#reading = reading;
    for (const line of text.split(/\r\n|\r|\n/)) this.#line(line);
    for (const section of this.sections.values())
      for (const [name, value] of section) section.set(name, value === null ? null : value.trimEnd());
  }
  #line(line: string): void {
    const value = line.trim();
    if (/^[#;]/.test(value)) return;
    if (value === '') return this.#goOn('');
    const indent = line.search(/\S/);
    if (this.#option !== undefined && indent > this.#indent) return this.#goOn(value);
    this.#indent = indent;
    const name = /^\[(.+)\]/.exec(value)?.[1];
    if (name === undefined) this.#assign(value);
    else this.#begin(name);
  }
  #goOn(value: string): void {
    const before = this.#option === undefined ? undefined : this.#section?.get(this.#option);
    if (this.#option !== undefined && typeof before === 'string') this.#section?.set(this.#option, `${before}\n${value}`);
    else if (value !== '') fail(`the continuation line "${value}" does not follow an option`);
  }
  #begin(name: string): void {
    if (name !== DEFAULT_SECTION && this.sections.has(name)) fail(`section '${name}' already exists`);
    this.#section = this.sections.get(name) ?? new Map();
    this.sections.set(name, this.#section);
    this.#option = undefined;
  }
  #assign(line: string): void {
    if (!this.#section) return fail('File contains no section headers.');
    const [, name = line, value] = /^(.*?)\s*[=:]\s*(.*)$/.exec(line) ?? [];
    if (name === '' || (value === undefined && !this.#reading.allowNoValue)) fail(`Source contains parsing errors: "${line}"`);
    const option = this.#reading.caseSensitive ? name : name.toLowerCase();
    if (this.#section.has(option)) fail(`Duplicate option in the file: '${option}'`);
    this.#section.set(option, value ?? null);
    this.#option = option;
  }
}

const MAX_DEPTH = 10;
/** `%(name)s` of the same section, `%%`. */
const interpolated = (text: string, valueOf: (name: string) => Value | undefined, depth = 0): string => {
  if (depth > MAX_DEPTH) fail(`Recursion limit exceeded in value substitution: ${text}`);
  return text.replace(/%(?:%|\(([^)]+)\)s|)/g, (sign, name?: string) => {
    if (sign === '%%') return '%';
    const value = name === undefined ? fail(`'%' must be followed by '%' or '(', found: '${text}'`) : valueOf(name);
    return typeof value === 'string' ? interpolated(value, valueOf, depth + 1) : fail(`Bad value substitution: ${name}`);
  });
};

const DEFAULTS: ReadonlyMap<string, Value> = new Map<string, Value>([
  ['type', 'ini'],
  ['file', 'ansible.ini'],
  ['section', 'global'],
  ['re', false],
  ['encoding', 'utf-8'],
  ['default', ''],
  ['case_sensitive', false],
  ['allow_no_value', false],
  ['interpolation', true],
]);

/** `key name=value …`: values go on until the next option. */
const inline = (term: string): { key: string; options: ReadonlyMap<string, Value> } => {
  const options = new Map<string, Value>();
  let [key, name]: [string | undefined, string | undefined] = [undefined, undefined];
  for (const word of term.trim().split(/\s+/)) {
    const [, option, value = ''] = /^(\w+)=(.*)$/.exec(word) ?? [];
    if (option !== undefined) {
      if (!DEFAULTS.has(option)) fail(`${option} is not a valid option.`);
      if (value.includes('=')) fail(`Could not use '${word}'`);
      options.set(option, value);
      name = option;
    } else if (name === undefined) key = key === undefined ? word : `${key} ${word}`;
    else options.set(name, `${str(options.get(name) ?? '')} ${word}`);
  }
  if (key === undefined) throw optionsError(`No key to lookup was provided as first term with in string inline options: ${term}`);
  return { key, options };
};

const one = (key: string, options: ReadonlyMap<string, Value>, context: EvaluationContext): Value[] => {
  const option = (name: string): Value => options.get(name) ?? DEFAULTS.get(name) ?? null;
  const properties = new LookupOptions('ini', options).choice('type', ['ini', 'properties']) === 'properties';
  const section = properties ? 'java_properties' : str(option('section'));
  const text = readText(str(option('file')), str(option('encoding')), 'ini', context);
  // case_sensitive has no type in Ansible, so any text that is not empty enables it.
  const reading = { caseSensitive: isTruthy(option('case_sensitive')), allowNoValue: isYes(option('allow_no_value')) };
  const { sections } = new IniReader(properties ? `[java_properties]\n${text}` : text, reading);
  const own = sections.get(section) ?? fail(`No section '${section}' in ${str(option('file'))}`);
  const values: Section = new Map([...(sections.get(DEFAULT_SECTION) ?? []), ...own]);
  const valueOf = (name: string): string | null | undefined => values.get(reading.caseSensitive ? name : name.toLowerCase());
  const shown = (value: string | null): Value => (value === null || !isYes(option('interpolation')) ? value : interpolated(value, valueOf));
  if (isYes(option('re'))) {
    const pattern = pythonRegex(key);
    return [...values].filter(([name]) => pattern.matchesStart(name)).map(([, value]) => shown(value));
  }
  const value = valueOf(key);
  const found = value === undefined ? option('default') : shown(value);
  return found === null ? [] : isList(found) ? found : [found];
};

/** https://docs.ansible.com/ansible/latest/collections/ansible/builtin/ini_lookup.html */
export const ini: Lookup = (terms, named, context) => {
  const options = new Map(named);
  const given = options.get('allow_none');
  if (given !== undefined && !options.has('allow_no_value')) options.set('allow_no_value', given);
  return terms.flatMap(term => {
    const text = str(term);
    if (!text.includes('=') && !text.trim().includes(' ')) return one(text, options, context);
    const { key, options: inner } = inline(text);
    for (const [name, value] of inner) options.set(name, name === 'case_sensitive' ? isYes(value) : value);
    return one(key, options, context);
  });
};

import { createRequire } from 'node:module';
import { join } from 'node:path';
import { existsSync, readdirSync, reportRead } from '../../../model/files/reads.ts';
import { KplayError } from '../../../model/errors.ts';
import type { Plain } from '../../../model/module.ts';
import { evaluationError, messageOf } from '../../value/errors.ts';
import { toPlain } from '../../value/plain.ts';
import { fromPlain } from '../../value/value.ts';
import type { Filter } from '../evaluation.ts';

/** A user's filter: the value, the arguments, and last an object of the named ones if there are any. */
type PlainFilter = (input: Plain, ...args: Plain[]) => Plain | undefined;

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> => typeof value === 'object' && value !== null;

const toFilter =
  (name: string, filter: PlainFilter): Filter =>
  (input, args, named) => {
    const given = [...args.map(toPlain), ...(named.size > 0 ? [toPlain(new Map(named))] : [])];
    const plain = toPlain(input);
    let result: Plain | undefined;
    try {
      result = filter(plain, ...given);
    } catch (error) {
      throw evaluationError(`the filter ${name} failed: ${messageOf(error)}`);
    }
    if (isRecord(result) && typeof result['then'] === 'function')
      throw evaluationError(`the filter ${name} returned a promise: filters must be synchronous`);
    return fromPlain(result);
  };

/**
 * Filters in files of the user's own: `filter_plugins/*.js|ts` beside a playbook or in a role, each an ES module whose default export is a
 * record of functions of plain values by their names. They are there for every template, as Ansible's are.
 */
export class FilterPlugins {
  readonly #require = createRequire(import.meta.url);
  readonly #directories = new Set<string>();
  readonly #filters = new Map<string, Filter>();

  /** Reads the directory `filter_plugins` of a playbook's or role's own, once; E_FILE for a module that cannot be loaded. */
  add(home: string): void {
    const directory = join(home, 'filter_plugins');
    if (this.#directories.has(directory) || !existsSync(directory)) return;
    this.#directories.add(directory);
    // Node.js loads them, and whatever they import.
    reportRead('tree', directory);
    for (const name of readdirSync(directory).toSorted()) {
      const path = join(directory, name);
      if (/\.[cm]?[jt]s$/.test(name) && !name.endsWith('.d.ts')) this.#load(path);
    }
  }
  find(name: string): Filter | undefined {
    return this.#filters.get(name);
  }
  get names(): Iterable<string> {
    return this.#filters.keys();
  }

  #load(path: string): void {
    let filters: unknown;
    try {
      const module: unknown = this.#require(path);
      filters = isRecord(module) && 'default' in module ? module['default'] : module;
    } catch (error) {
      throw new KplayError('E_FILE', `cannot load ${path}: ${messageOf(error)}`, { cause: error });
    }
    if (!isRecord(filters)) throw new KplayError('E_FILE', `${path} must have a default export that maps names to filters`);
    for (const [name, filter] of Object.entries(filters)) {
      if (typeof filter !== 'function') throw new KplayError('E_FILE', `${path}: "${name}" is not a function`);
      // What it takes and gives is the user's promise.
      this.#filters.set(name, toFilter(name, filter as PlainFilter));
    }
  }
}

import { dirname, join } from 'node:path';
import { existsSync, readdirSync, readFileSync } from '../../../model/files/reads.ts';
import type { AnsibleCore, PluginKind } from '../../python/ansible-core.ts';
import type { NamedArguments } from '../../value/call.ts';
import { isTruthy } from '../../value/kinds.ts';
import type { Value } from '../../value/value.ts';
import type { EvaluationContext, Filter, Test } from '../evaluation.ts';
import type { Lookup } from '../evaluation.ts';

/** Where the plugins of a kind are, in the directory of a playbook or role. */
const DIRECTORIES: Readonly<Record<PluginKind, string>> = { filter: 'filter_plugins', test: 'test_plugins', lookup: 'lookup_plugins' };

/** Filters, tests and lookups that are written in Python, as templates call them. */
export class PythonPlugins {
  readonly #core: AnsibleCore;
  readonly #homes = new Set<string>();
  /** Names that the user's own files may give to plugins, and so take from built-in ones. */
  readonly #ownNames: Readonly<Record<PluginKind, Set<string>>> = { filter: new Set(), test: new Set(), lookup: new Set() };
  constructor(core: AnsibleCore) {
    this.#core = core;
  }

  /** Adds the plugins of a playbook's or role's directory. */
  add(home: string): void {
    if (this.#homes.has(home)) return;
    this.#homes.add(home);
    this.#core.addFolder(home);
    for (const plugins of ['filter', 'test', 'lookup'] as const)
      for (const name of namesIn(join(home, DIRECTORIES[plugins]), plugins)) this.#ownNames[plugins].add(name);
  }

  /** `own`: only if it is in a file of the user's own, which comes before what is built in. */
  filter(name: string, own = false): Filter | undefined {
    if (!this.#has('filter', name, own)) return undefined;
    return (input, args, named, context) => this.#run('filter', name, [input, ...args], named, context);
  }
  test(name: string, own = false): Test | undefined {
    if (!this.#has('test', name, own)) return undefined;
    return (input, args, named, context) => isTruthy(this.#run('test', name, [input, ...args], named, context));
  }
  lookup(name: string, own = false): Lookup | undefined {
    if (!this.#has('lookup', name, own)) return undefined;
    return (terms, named, context) => {
      context.beforeExternalCall(`the lookup ${name}`);
      // The other side makes a list of whatever it gives.
      return this.#run('lookup', name, terms, named, context) as Value[];
    };
  }
  hintFor(name: string): string | undefined {
    return this.#core.hintFor(name);
  }

  #has(kind: PluginKind, name: string, own: boolean): boolean {
    if (own && !this.#ownNames[kind].has(name)) return false;
    const path = this.#core.find(kind, name);
    return path !== undefined && (!own || this.#homes.has(dirname(dirname(path))));
  }
  #run(kind: PluginKind, name: string, args: readonly Value[], named: NamedArguments, context: EvaluationContext): Value {
    return this.#core.run(kind, name, { args, named, scope: context.scope, tainted: context.isTainted() });
  }
}

/** `'name': …`, `dict(name=…)`, `filters['name'] = …`. */
const KEY = /['"](\w+)['"]\s*(?::|\]\s*=)|\b(\w+)=(?!=)/g;
/** A lookup is named like its file; filters and tests are keys of dicts, which are looked for in the text: to load it takes a second. */
const namesIn = (directory: string, kind: PluginKind): readonly string[] => {
  const files = existsSync(directory) ? readdirSync(directory).filter(name => name.endsWith('.py')) : [];
  if (kind === 'lookup') return files.map(name => name.slice(0, -'.py'.length));
  return files.flatMap(name =>
    [...readFileSync(join(directory, name), 'utf8').matchAll(KEY)].map(([, quoted, bare]) => quoted ?? bare ?? ''),
  );
};

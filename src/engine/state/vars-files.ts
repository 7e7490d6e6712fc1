import { resolve } from 'node:path';
import { holdsTemplate } from '../../ansible/playbook/fields.ts';
import type { Play } from '../../ansible/playbook/types.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { Value } from '../../ansible/value/value.ts';
import { readListedVars } from '../../ansible/vars/files.ts';
import type { Vars } from '../../ansible/vars/layered.ts';
import { KplayError } from '../../model/errors.ts';
import { existsSync } from '../../model/files/reads.ts';
import type { RunContext } from './run-context.ts';

/** Finds and reads the files that a play's `vars_files` lists, each once. */
export class VarsFiles {
  readonly #context: RunContext;
  readonly #play: Play;
  readonly #byPath = new Map<string, Vars>();
  constructor(context: RunContext, play: Play) {
    this.#context = context;
    this.#play = play;
  }

  /** `entry` is a name, or a list of which the first existing file counts. A name that needs facts is skipped until they are gathered. */
  load(entry: Value, scope: Scope, hasFacts: boolean): Vars | undefined {
    const { folder, at } = this.#play;
    const names: string[] = [];
    for (const name of Array.isArray(entry) ? entry : [entry]) {
      try {
        names.push(String(this.#context.templating.resolve(name, scope)));
      } catch (error) {
        if (!hasFacts && error instanceof KplayError && error.code === 'E_UNDEFINED') return undefined;
        throw error;
      }
      const path = [resolve(folder, 'vars', names.at(-1)!), resolve(folder, names.at(-1)!)].find(one => existsSync(one));
      if (path !== undefined) return this.#read(path);
    }
    // Missing files without a template in their name were reported before the run.
    if (holdsTemplate(entry)) this.#context.warnOnce(`vars file ${names.join(', ')} was not found and is skipped, as in Ansible`, at);
    return undefined;
  }

  #read(path: string): Vars {
    let vars = this.#byPath.get(path);
    if (!vars) this.#byPath.set(path, (vars = readListedVars(path, { vault: this.#context.vault })));
    return vars;
  }
}

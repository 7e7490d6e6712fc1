import type { TemplateOptions } from '../../model/module.ts';
import type { Source } from '../../model/source.ts';
import type { Difference } from '../../ansible/template/difference.ts';
import type { Templar } from '../../ansible/template/templar.ts';
import type { NamedArguments } from '../../ansible/value/call.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { Value } from '../../ansible/value/value.ts';
import { type Resolve, resolveWhereDefined } from '../../ansible/vars/layered.ts';

/** The templar as the engine uses it, for running tasks or for look-ahead. `at` is the position of the template in the playbook. */
export interface Templating {
  /** Receives Ansible's warnings about the playbook. */
  readonly warn: ((message: string) => void) | undefined;
  resolve(value: Value, scope: Scope, at?: Source): Value;
  /** The value of a variable, for other templates to use. */
  variable(value: Value, scope: Scope): Value;
  /** The value of a variable that is stored (set_fact). */
  fact(value: Value, scope: Scope, at?: Source): Value;
  condition(expression: Value, scope: Scope, at?: Source): boolean;
  renderFile(path: string, scope: Scope, folders: readonly string[], options: TemplateOptions): string;
  /** A lookup plugin by name, as `with_<name>` runs it. */
  lookup(name: string, terms: readonly Value[], scope: Scope, named?: NamedArguments): readonly Value[];
}

interface TemplatingOptions {
  readonly speculative: boolean;
  /** Text that needs an undefined variable stays as it is written, and is no error. */
  readonly keepsUndefined: boolean;
  /** Receives Ansible's warnings about the playbook. */
  readonly warn?: (message: string) => void;
  /** Receives each result that the other version of Ansible's semantics would evaluate differently. */
  readonly differ?: (difference: Difference) => void;
}

export const templating = (templar: Templar, { speculative, keepsUndefined, differ, warn }: TemplatingOptions): Templating => {
  // A variable is evaluated on behalf of a template in the playbook, so warnings name that template's position.
  let place: Source | undefined;
  const onDifference = differ && ((difference: Difference): void => differ(place ? { at: place, ...difference } : difference));
  const options = { speculative, onDifference, onWarning: warn };
  const placed = <T>(at: Source | undefined, evaluate: () => T): T => {
    const outer = place;
    place = at ?? outer;
    try {
      return evaluate();
    } finally {
      place = outer;
    }
  };
  const resolve = (value: Value, scope: Scope, as?: 'variable' | 'fact'): Value => {
    const resolved: Resolve = (one, inner) => templar.resolve(one, inner, as ? { ...options, as } : options);
    return keepsUndefined ? resolveWhereDefined(value, scope, resolved) : resolved(value, scope);
  };
  return {
    warn,
    resolve: (value, scope, at) => placed(at, () => resolve(value, scope)),
    variable: (value, scope) => resolve(value, scope, 'variable'),
    fact: (value, scope, at) => placed(at, () => resolve(value, scope, 'fact')),
    condition: (expression, scope, at) => placed(at, () => templar.condition(expression, scope, options)),
    renderFile: (path, scope, folders, settings) => templar.renderFile(path, scope, folders, { ...settings, ...options }),
    lookup: (name, terms, scope, named) => templar.lookup(name, terms, scope, { speculative, named }),
  };
};

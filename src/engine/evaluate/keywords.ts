import { invalidKeywordMessage } from '../../ansible/playbook/check/keywords.ts';
import type { InheritedKeywords, Located, Task } from '../../ansible/playbook/types.ts';
import { isTemplate } from '../../ansible/template/language/syntax.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { Value } from '../../ansible/value/value.ts';
import { KplayError } from '../../model/errors.ts';
import type { Source } from '../../model/source.ts';
import { type Keyword, truthy } from '../remote/address.ts';
import type { Templating } from './templating.ts';
import { isUnknownValue } from './unknown-value.ts';

/** Reads a task's keywords, whose values may be templates. The scope is made only when one is. */
export class Keywords {
  readonly #templar: Templating;
  readonly #task: Task;
  readonly #scope: () => Scope;
  constructor(templar: Templating, task: Task, scope: () => Scope) {
    this.#templar = templar;
    this.#task = task;
    this.#scope = scope;
  }

  flag(name: keyof InheritedKeywords, otherwise = false): boolean {
    const keyword = this.#task[name] as Located | undefined;
    if (typeof keyword?.value === 'boolean') return keyword.value;
    const value = this.#unlessOmitted(keyword);
    return value === undefined ? otherwise : truthy(value);
  }

  /** Throws E_ARGS for a keyword of the wrong type, and E_UNDEFINED for an undefined delegate. */
  check(): void {
    this.delegate();
    const omit = (value: Value): Value | undefined => (value === this.#scope().lookup('omit') ? undefined : value);
    const message = invalidKeywordMessage(this.#task, ({ value, at }) => omit(this.#templar.resolve(value, this.#scope(), at)));
    if (message !== undefined) throw new KplayError('E_ARGS', message, { at: this.#task.at });
  }

  /** The host a task is delegated to, if it is. */
  delegate(): string | undefined {
    if (!this.#task.delegateTo) return undefined;
    const value = this.#templar.resolve(this.#task.delegateTo.value, this.#scope());
    return value === null || value === '' || value === this.#scope().lookup('omit') ? undefined : str(value);
  }

  /** The delegate for output; one that cannot be templated is shown as written. */
  delegateShown(): string | undefined {
    try {
      return this.delegate();
    } catch (error) {
      if (error instanceof KplayError) return String(this.#task.delegateTo?.value);
      throw error;
    }
  }

  /** The name for output; one that cannot be templated is shown as written. */
  name(): string {
    const { name, actionAsWritten } = this.#task;
    if (!name) return actionAsWritten;
    try {
      return this.text(name);
    } catch (error) {
      if (error instanceof KplayError || isUnknownValue(error)) return name.value;
      throw error;
    }
  }

  /** Builds the scope only if the text is a template. */
  text({ value }: Located<string>): string {
    return isTemplate(value) ? str(this.#templar.resolve(value, this.#scope()) ?? '') : value;
  }

  /** The names in `notify`, templated. */
  notifications(): readonly string[] {
    return this.#task.notify.flatMap(entry => [this.#unlessOmitted(entry) ?? []].flat().map(String));
  }

  readonly value: Keyword = name => {
    return this.#unlessOmitted(this.#task[name] as Located | undefined);
  };
  #unlessOmitted(keyword: Located | undefined): Value | undefined {
    if (keyword === undefined) return undefined;
    const value = this.#templar.resolve(keyword.value, this.#scope(), keyword.at);
    return typeof keyword.value === 'string' && isTemplate(keyword.value) && value === this.#scope().lookup('omit')
      ? this.#unlessOmitted(keyword.outer)
      : value;
  }

  /** Undefined where it is not set, or omitted. */
  number(keyword: Located | undefined): number | undefined {
    const value = this.#unlessOmitted(keyword);
    if (value === undefined) return undefined;
    const resolved = Number(toPlain(value));
    if (Number.isNaN(resolved)) throw new KplayError('E_ARGS', `expected a number, got '${str(value)}'`, { at: keyword!.at });
    return resolved;
  }

  /** `environment`, merged from the outermost level inward. Entries that need `ansible_env` are skipped until facts are gathered. */
  environment(): ReadonlyMap<string, Value> {
    const merged = new Map<string, Value>();
    for (const { value, at } of this.#task.environment)
      for (const given of Array.isArray(value) ? value : [value]) {
        const variables = given instanceof Map ? this.#known(given, at) : this.#templar.resolve(given, this.#scope(), at);
        if (!(variables instanceof Map) && given !== null)
          this.#templar.warn?.(`could not parse environment value, skipping: ${str(given)}`);
        for (const [name, item] of variables instanceof Map ? variables : []) {
          if (!/^[A-Za-z_]\w*$/.test(String(name)))
            throw new KplayError('E_ARGS', `'${String(name)}' is not a valid environment variable name`, { at });
          merged.set(String(name), item);
        }
      }
    return merged;
  }
  #known(variables: ReadonlyMap<Value, Value>, at: Source): Value {
    return new Map(
      [...variables].flatMap(([name, value]): [Value, Value][] => {
        try {
          return [[name, this.#templar.resolve(value, this.#scope(), at)]];
        } catch (error) {
          if (error instanceof KplayError && error.code === 'E_UNDEFINED' && error.message.includes('ansible_env')) return [];
          throw error;
        }
      }),
    );
  }
}

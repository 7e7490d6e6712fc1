import { invalidKeywordMessage, keywordName } from '../../ansible/playbook/check/keywords.ts';
import { toBoolean } from '../../ansible/playbook/fields.ts';
import type { InheritedKeywords, Located, Task } from '../../ansible/playbook/types.ts';
import { SpeculationRejected } from '../../ansible/template/io.ts';
import { isTemplate } from '../../ansible/template/language/syntax.ts';
import { isTruthy } from '../../ansible/value/kinds.ts';
import { toPlain } from '../../ansible/value/plain.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { Value } from '../../ansible/value/value.ts';
import { extendError, KplayError } from '../../model/errors.ts';
import { place, type Source } from '../../model/source.ts';
import type { Keyword } from '../remote/address.ts';
import type { Templating } from './templating.ts';
import { isUnknownValue } from './unknown-value.ts';

/** The values that one execution's keywords have evaluated to, so that a lookup or a random value in one is evaluated only once. */
export type EvaluatedKeywords = Map<object, unknown>;

const TEXTS = ['connection', 'remoteUser', 'debugger', 'becomeMethod', 'becomeUser', 'becomeFlags', 'becomeExe'] as const;
/** For these, `omit` in Ansible restores the enclosing block's, role's or play's value without templating it, and any text is true. */
const RESTORED_AS_WRITTEN: readonly string[] = [
  'become',
  'checkMode',
  'delegateFacts',
  'diff',
  'ignoreErrors',
  'ignoreUnreachable',
  'noLog',
  'runOnce',
];
const DEBUGGERS: readonly string[] = ['always', 'on_failed', 'on_unreachable', 'on_skipped', 'never'];

/** Reads a task's keywords, whose values may be templates. The scope is made only when one is. */
export class Keywords {
  readonly #templar: Templating;
  readonly #task: Task;
  readonly #scope: () => Scope;
  readonly #evaluated: EvaluatedKeywords | undefined;
  constructor(templar: Templating, task: Task, scope: () => Scope, evaluated?: EvaluatedKeywords) {
    this.#templar = templar;
    this.#task = task;
    this.#scope = scope;
    this.#evaluated = evaluated;
  }

  flag(name: keyof InheritedKeywords, otherwise = false): boolean {
    const keyword = this.#task[name] as Located | undefined;
    if (typeof keyword?.value === 'boolean') return keyword.value;
    const value = this.value(name);
    return value === undefined ? otherwise : toBoolean(value, false);
  }
  /** Undefined if it cannot be evaluated here: it may need a loop's item, or belong to a task that is skipped. */
  flagIfDefined(name: keyof InheritedKeywords, otherwise = false): boolean | undefined {
    return ifDefined(() => this.flag(name, otherwise));
  }
  textIfDefined(name: keyof InheritedKeywords): string | undefined {
    const value = ifDefined(() => this.value(name));
    return value === undefined || value === null ? undefined : str(value);
  }

  /** `any_errors_fatal`, and `delegate_facts` in a loop: Ansible's strategies read them without templating, so any text is true. */
  untemplatedFlag(name: 'anyErrorsFatal' | 'delegateFacts', otherwise = false): boolean {
    const keyword = this.#task[name];
    if (keyword === undefined) return otherwise;
    const isTrue = isTruthy(keyword.value);
    if (isTrue && this.flagIfDefined(name) === false)
      this.#warnOfText(name, 'is not evaluated here, and counts as true', 'write true or false');
    return isTrue;
  }
  /** Whether only the first host runs the task. The strategy does not convert `run_once` to a boolean, so `no` and `omit` are true. */
  runsOnce(): boolean {
    const { runOnce } = this.#task;
    const isTrue = runOnce !== undefined && isTruthy(this.#resolve(runOnce));
    if (isTrue && !this.flag('runOnce')) this.#warnOfText('runOnce', 'is a string, which counts as true', 'use the bool filter');
    return isTrue;
  }
  #warnOfText(name: keyof InheritedKeywords, what: string, remedy: string): void {
    this.#templar.warn?.(`${place((this.#task[name] as Located).at)}: as in Ansible, ${keywordName(name)} ${what}; ${remedy}`);
  }

  /**
   * Evaluates all keywords, whether or not the module uses them (Ansible's Task.post_validate). Throws E_UNDEFINED, E_TEMPLATE or E_ARGS.
   * `pure` evaluates module_defaults, so that their lookups run only when the arguments are evaluated.
   */
  check(pure: Templating): void {
    const task = this.#task;
    const field = <T>(name: string, evaluate: () => T): T => inField(keywordName(name), evaluate);
    if (this.of(task.delegateTo) === '')
      this.#templar.warn?.(`${place(task.at)}: delegate_to is empty, so the task is not delegated; Ansible fails it`);
    const message = invalidKeywordMessage(task, (keyword, name) => field(name, () => this.of(keyword)));
    if (message !== undefined) throw new KplayError('E_ARGS', message, { at: task.at });
    for (const name of TEXTS) if (task[name]) field(name, () => this.value(name));
    const asked = task.debugger && this.value('debugger');
    if (asked && !DEBUGGERS.includes(str(asked)))
      throw new KplayError('E_ARGS', `'${str(asked)}' is not a valid value for debugger. Must be one of ${DEBUGGERS.join(', ')}`, {
        at: task.at,
      });
    if (task.environment.length > 0) field('environment', () => this.environment());
    for (const { value, at } of task.moduleDefaults)
      try {
        field('moduleDefaults', () => pure.resolve(value, this.#scope(), at));
      } catch (error) {
        if (!(error instanceof SpeculationRejected)) throw error;
      }
  }

  /** The host a task is delegated to, if it is. */
  delegate(): string | undefined {
    const value = this.of(this.#task.delegateTo);
    return value === undefined || value === null || value === '' ? undefined : str(value);
  }

  /** The delegate for output; one that cannot be templated is shown as written. */
  delegateShown(): string | undefined {
    return (ifDefined(() => [this.delegate()]) ?? [String(this.#task.delegateTo?.value)])[0];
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
    return this.#task.notify.flatMap(entry => [this.of(entry) ?? []].flat().map(String));
  }

  readonly value: Keyword = name => {
    const keyword = this.#task[name] as Located | undefined;
    if (keyword === undefined) return undefined;
    const inherited = this.#task.outerKeywords[name] as Located | undefined;
    if (typeof inherited?.value === 'string' && RESTORED_AS_WRITTEN.includes(name) && this.#isOmitted(keyword)) {
      this.#warnOfText(name, 'counts as true, because omit restores the inherited template as text', 'use default(false)');
      return true;
    }
    return this.of(keyword);
  };
  /** Undefined if the keyword is not set. If it evaluates to `omit`, the enclosing block's or play's applies. */
  of(keyword: Located | undefined): Value | undefined {
    if (keyword === undefined) return undefined;
    const value = this.#resolve(keyword);
    return this.#isOmitted(keyword, value) ? this.of(keyword.outer) : value;
  }
  #isOmitted(keyword: Located, value = this.#resolve(keyword)): boolean {
    return value !== keyword.value && value === this.#scope().lookup('omit');
  }
  #resolve(keyword: Located): Value {
    const { value, at } = keyword;
    if (typeof value !== 'object' && !(typeof value === 'string' && isTemplate(value))) return value;
    return this.#once(keyword, () => this.#templar.resolve(value, this.#scope(), at));
  }
  #once<T>(key: object, evaluate: () => T): T {
    if (this.#evaluated?.has(key)) return this.#evaluated.get(key) as T;
    const value = evaluate();
    this.#evaluated?.set(key, value);
    return value;
  }

  /** Undefined where it is not set, or omitted. */
  number(keyword: Located | undefined): number | undefined {
    const value = this.of(keyword);
    if (value === undefined) return undefined;
    const resolved = Number(toPlain(value));
    if (Number.isNaN(resolved)) throw new KplayError('E_ARGS', `expected a number, got '${str(value)}'`, { at: keyword!.at });
    return resolved;
  }

  /** `environment`, merged from the outermost level inward. Entries that need `ansible_env` are skipped until facts are gathered. */
  environment(): ReadonlyMap<string, Value> {
    return this.#once(this.#task.environment, () => this.#environment());
  }
  #environment(): ReadonlyMap<string, Value> {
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

/** Adds Ansible's wording for an undefined variable in a keyword. */
const inField = <T>(name: string, evaluate: () => T): T => {
  try {
    return evaluate();
  } catch (error) {
    if (!(error instanceof KplayError) || error.code !== 'E_UNDEFINED') throw error;
    const message = `The field '${name}' has an invalid value, which includes an undefined variable. The error was: ${error.message}`;
    throw extendError(error, { message });
  }
};

const ifDefined = <T>(evaluate: () => T): T | undefined => {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof KplayError) return undefined;
    throw error;
  }
};

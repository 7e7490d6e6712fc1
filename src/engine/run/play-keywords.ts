import { misfit, PLAY_KEYWORD_TYPES } from '../../ansible/playbook/check/keywords.ts';
import { toBoolean } from '../../ansible/playbook/fields.ts';
import type { Located, Play } from '../../ansible/playbook/types.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { Value } from '../../ansible/value/value.ts';
import { KplayError } from '../../model/errors.ts';
import type { RunContext } from '../state/run-context.ts';

/** Evaluates the keywords that apply to a play as a whole, without any host's variables. The others are evaluated for each task. */
export class PlayKeywords {
  readonly #context: RunContext;
  readonly #play: Play;
  readonly #scope: Scope;
  constructor(context: RunContext, play: Play, scope: Scope) {
    this.#context = context;
    this.#play = play;
    this.#scope = scope;
  }

  /** Undefined if the keyword is not set, or evaluates to null or `omit`. */
  value(keyword: Located | undefined): Value | undefined {
    const value = keyword && this.#context.templating.resolve(keyword.value, this.#scope, keyword.at);
    return value === null || value === this.#context.omit ? undefined : value;
  }
  flag(name: 'gatherFacts' | 'forceHandlers', otherwise: boolean): boolean {
    return toBoolean(this.#checked(name), otherwise);
  }
  maxFailPercentage(): number | undefined {
    const value = this.#checked('maxFailPercentage');
    return value === undefined ? undefined : Number(str(value).replace('%', ''));
  }

  /** A name with an undefined variable is shown as written. */
  name(): string {
    const { name, at } = this.#play;
    return str(this.#unlessUndefined({ value: name, at }, name) ?? '');
  }
  /** For the play's banner. `check_mode` may depend on the host or the item, so each task evaluates it again. */
  checks(): boolean {
    return toBoolean(this.#unlessUndefined(this.#play.keywords.checkMode, null), this.#context.mode.check);
  }

  #checked(name: keyof typeof PLAY_KEYWORD_TYPES): Value | undefined {
    const keyword = this.#play[name];
    const value = this.value(keyword);
    const message = value === undefined ? undefined : misfit(name, value, PLAY_KEYWORD_TYPES[name], keyword!.value);
    if (message !== undefined) throw new KplayError('E_SYNTAX', message, { at: keyword!.at });
    return value;
  }
  #unlessUndefined(keyword: Located | undefined, otherwise: Value): Value | undefined {
    try {
      return this.value(keyword);
    } catch (error) {
      if (error instanceof KplayError && error.code === 'E_UNDEFINED') return otherwise;
      throw error;
    }
  }
}

import type { SemanticsVersion } from '../../model/semantics.ts';
import { evaluationError } from '../value/errors.ts';
import { isText, isTruthy, textOf, typeName, withoutTuples } from '../value/kinds.ts';
import { str } from '../value/repr.ts';
import type { Value } from '../value/value.ts';
import { nativeResult, toStorable } from './native-result.ts';
import { unwrapTexts, playbookResult, textResult, typedResult, typedTextResult } from './result.ts';
import type { JoinPieces } from './result.ts';
import { NATIVE_PLAYBOOK_SYNTAX, PLAYBOOK_SYNTAX, type Syntax } from './language/syntax.ts';

/**
 * What a result is for. `value`: a module's argument or a keyword. `variable`: other templates, for which it may be of types that values
 * cannot have. `fact`: a variable that is kept.
 */
export type Purpose = 'value' | 'variable' | 'fact';

/** How templates differ between ansible-core 2.18 and 2.19. Filters, tests and lookups that changed ask whether it is `native`. */
export interface Semantics {
  /** 2.19's native types: results keep their type, and a filter or method that is given an undefined argument returns it. */
  readonly native: boolean;
  /** What templates make keeps its type. */
  readonly keepsTypes: boolean;
  /** Of playbook strings. */
  readonly syntax: Syntax;
  /** How the pieces of a playbook string become its result. */
  readonly joinText: JoinPieces;
  /** The same for one that a template file reads. */
  readonly joinTextOfFile: JoinPieces;
  /** The same for the file itself. */
  readonly joinFile: JoinPieces;
  /** Converts a result for what it is for. */
  readonly convertFor: Readonly<Record<Purpose, (result: Value) => Value>>;
  /** A template file's result as it is written. */
  fileText(result: Value): string;
  /** The expression that a condition's entry holds. */
  expressionOf(given: Value): string;
  /** Whether a condition with this value holds. */
  conditionHolds(value: Value): boolean;
}

const same = (value: Value): Value => value;

const classic: Semantics = {
  native: false,
  keepsTypes: false,
  syntax: PLAYBOOK_SYNTAX,
  joinText: playbookResult,
  joinTextOfFile: playbookResult,
  joinFile: textResult,
  convertFor: { value: unwrapTexts, variable: same, fact: withoutTuples },
  fileText: str,
  expressionOf: str,
  conditionHolds: isTruthy,
};

const printedNone = (piece: Value): Value => (piece === null ? 'None' : piece);
/** With the setting `jinja2_native`. Template files are text all the same. */
const typed: Semantics = {
  ...classic,
  keepsTypes: true,
  joinText: typedResult,
  joinTextOfFile: pieces => playbookResult(pieces.map(printedNone)),
  joinFile: typedTextResult,
};

const native: Semantics = {
  native: true,
  keepsTypes: true,
  syntax: NATIVE_PLAYBOOK_SYNTAX,
  joinText: nativeResult,
  joinTextOfFile: nativeResult,
  joinFile: nativeResult,
  convertFor: { value: toStorable, variable: same, fact: toStorable },
  fileText: result => (result === null ? '' : str(toStorable(result))),
  expressionOf(given) {
    const text = isText(given) ? textOf(given).trim() : given;
    if (text === null || text === '') throw evaluationError('Empty conditional expressions are not allowed.');
    if (typeof text !== 'string') throw evaluationError('Conditional expressions must be strings.');
    return text;
  },
  conditionHolds(value) {
    if (typeof value === 'boolean') return value;
    const verdict = isTruthy(value) ? 'True' : 'False';
    throw evaluationError(
      `Conditional result (${verdict}) was derived from value of type '${typeName(value)}'. Conditionals must have a boolean result.`,
    );
  },
};

export const semanticsOf: Readonly<Record<SemanticsVersion, Semantics>> = { '2.18': classic, '2.19': native };
/** `keepsTypes`: the setting `jinja2_native`, which 2.19 has no need of. */
export const chooseSemantics = (version: SemanticsVersion, keepsTypes: boolean): Semantics =>
  version === '2.18' && keepsTypes ? typed : semanticsOf[version];

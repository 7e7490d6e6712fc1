import { PyObject, type Value } from './value.ts';

/** Values by name. Templates in them are already evaluated. */
export interface NamedValues {
  /** Undefined when there is no such name. */
  lookup(name: string): Value | undefined;
  names(): Iterable<string>;
  /** The same with no template evaluated, where that is possible. */
  asWritten?(): NamedValues;
}

/** The variables that a template sees. To make one from another, use `wrapScope`. */
export interface Scope extends NamedValues {
  /** The variable is defined by a template. Ansible keeps a number's type through a lone `{{ name }}` only when it is not. */
  isTemplated?(name: string): boolean;
  /** Python's name for the class of the texts in a variable, by where it was defined; undefined where that is not known. */
  textClass?(name: string, keepsTypes: boolean): string | undefined;
  /** The same variables for a template file, for which the templates in them make text whatever the settings say (`jinja2_native`). */
  forFile?(): Scope;
  /** It is such a scope. */
  readonly isForFile?: boolean;
  readonly taint: TaintTracker;
}

/**
 * Text that came from a host or a lookup plugin is tainted, and so is text made of it. Tainted text is never evaluated as a template or a
 * condition: else a host could run expressions on the controller.
 *
 * The tracker counts reads of tainted values: what was evaluated while the count rose is tainted. Scopes that can see each other's
 * variables share one tracker.
 */
export class TaintTracker {
  count = 0;
}

/** Records that a tainted value was read. */
export const markTainted = ({ taint }: Scope): void => {
  taint.count += 1;
};

export interface WithTaint<T> {
  readonly value: T;
  /** A tainted value was read to make it. */
  readonly tainted: boolean;
}
export const withTaint = <T>(scope: Scope, evaluate: () => T): WithTaint<T> => {
  const isTainted = watchTaint(scope);
  return { value: evaluate(), tainted: isTainted() };
};
/** The answer tells whether a tainted value was read since this call. */
export const watchTaint = ({ taint }: Scope): (() => boolean) => {
  const before = taint.count;
  return () => taint.count !== before;
};

/** A scope that answers like another one but for these changes. Its reads count for the same taint tracker. */
export const wrapScope = (scope: Scope, changes: Partial<Omit<Scope, 'taint'>>): Scope => ({
  lookup: name => scope.lookup(name),
  names: () => scope.names(),
  isTemplated: name => scope.isTemplated?.(name) ?? false,
  isForFile: scope.isForFile ?? false,
  textClass: (name, keepsTypes) => scope.textClass?.(name, keepsTypes),
  ...changes,
  taint: scope.taint,
});

/** A scope with more variables, which hide those of the same names. Their values are not templated. */
export const withVariables = (scope: Scope, variables: ReadonlyMap<string, Value>): Scope =>
  wrapScope(scope, {
    lookup: name => (variables.has(name) ? variables.get(name) : scope.lookup(name)),
    names: () => new Set([...variables.keys(), ...scope.names()]),
    isTemplated: name => !variables.has(name) && (scope.isTemplated?.(name) ?? false),
  });

/** A scope as a dict: the magic variable `vars`, and what `hostvars[host]` gives. */
export class ScopeDict extends PyObject {
  override readonly typeName = 'dict';
  readonly #scope: NamedValues;
  constructor(scope: NamedValues) {
    super();
    this.#scope = scope;
  }
  asWritten(): ScopeDict {
    return new ScopeDict(this.#scope.asWritten?.() ?? this.#scope);
  }
  override item(key: Value): Value | undefined {
    return typeof key === 'string' ? this.#scope.lookup(key) : undefined;
  }
  override keys(): readonly Value[] {
    return [...this.#scope.names()];
  }
}

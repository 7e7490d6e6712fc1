import { checkLimit } from '../../model/limits/limits.ts';
import { KplayError } from '../../model/errors.ts';
import { isText } from '../value/kinds.ts';
import { markTainted, type NamedValues, type Scope, ScopeDict, type TaintTracker, withTaint, wrapScope } from '../value/scope.ts';
import { markUnsafe, UnsafeText } from '../value/unsafe.ts';
import { str } from '../value/repr.ts';
import { PyObject, Undefined } from '../value/value.ts';
import type { Value } from '../value/value.ts';
import { merged } from '../value/merge.ts';

export type Vars = ReadonlyMap<string, Value>;

export interface Layer {
  readonly vars: Vars;
  /** Its values are not templated again, as they come from facts, register or set_fact. Those that are known to be untainted still are. */
  readonly final: boolean;
  /** Whether a host or a lookup plugin had a part in a variable's value. */
  readonly isTainted?: (name: string) => boolean;
  /** Its dicts are merged into those of the layers below, and replace them otherwise. */
  readonly merges?: boolean;
}

/** Evaluates the templates in a value: `Templar.resolve` for variables. */
export type Resolve = (value: Value, scope: Scope, name?: string) => Value;

/** Layers of variables seen as one. */
export interface LayeredScope extends Scope {
  /**
   * The same scope with more variables, which beat all others, magic ones included. Unlike those of `withVariables` they are also seen by the
   * templates in other variables: a loop's `item`, for one. Tainted ones are not templated again.
   */
  withTopLayer(vars: Vars, isTainted: (name: string) => boolean): LayeredScope;
  /** As `hostvars[host]` shows it: text that needs an undefined name comes as it is written. */
  lenient(): Scope;
  /** No template is evaluated: so Ansible hands variables to plugins. */
  asWritten(): Scope;
}

/**
 * Variables by precedence: layers go from low to high, and magic variables beat them all. A variable's templates are evaluated when it is
 * first read, and see all other variables. One that needs itself is E_TEMPLATE; the message names the circle.
 */
export const layeredScope = (layers: readonly Layer[], resolve: Resolve, magic: NamedValues, taint: TaintTracker): LayeredScope =>
  new LayeredVariables(layers.toReversed(), resolve, magic, [], taint);

/** Text that needs an undefined name stays as it is written. */
export const resolveWhereDefined = (value: Value, scope: Scope, resolve: Resolve): Value => {
  if (Array.isArray(value)) return value.map(item => resolveWhereDefined(item, scope, resolve));
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, resolveWhereDefined(item, scope, resolve)]));
  try {
    return resolve(value, scope);
  } catch (error) {
    if (error instanceof KplayError && error.code === 'E_UNDEFINED') return value;
    throw error;
  }
};

/** Looks into lists and dicts. */
const someItem = (value: Value, check: (item: Value) => boolean): boolean => {
  if (Array.isArray(value)) return value.some(item => someItem(item, check));
  return value instanceof Map ? value.values().some(item => someItem(item, check)) : check(value);
};
/** Numbers, booleans and None cannot, so they are never tainted. */
const mayHoldTemplate = (item: Value): boolean => isText(item) || item instanceof PyObject;
const isUnsafe = (item: Value): boolean => item instanceof UnsafeText;

interface Definition {
  readonly value: Value;
  /** It was told or set during the run. */
  readonly fact?: boolean;
  /** Magic variables hold no unsafe text. Some list all hosts, which is too much to search for each task on each host. */
  readonly isMagic?: boolean;
  readonly final: boolean;
  readonly tainted: boolean;
}

class LayeredVariables implements LayeredScope {
  /** From high to low. */
  readonly #layers: readonly Layer[];
  readonly #resolve: Resolve;
  readonly #magic: NamedValues;
  /** From high to low. */
  readonly #topLayers: readonly Layer[];
  /** Variables that were read already. */
  readonly #values = new Map<string, Value>();
  /** Names of those that are tainted. */
  readonly #tainted = new Set<string>();
  readonly taint: TaintTracker;
  readonly isForFile: boolean;
  /** Names whose templates are being evaluated right now, outermost first. */
  readonly #evaluating = new Set<string>();

  constructor(
    layers: readonly Layer[],
    resolve: Resolve,
    magic: NamedValues,
    topLayers: readonly Layer[],
    taint: TaintTracker,
    isForFile = false,
  ) {
    this.#layers = layers;
    this.#resolve = resolve;
    this.#magic = magic;
    this.#topLayers = topLayers;
    this.taint = taint;
    this.isForFile = isForFile;
  }

  withTopLayer(vars: Vars, isTainted: (name: string) => boolean): LayeredScope {
    return new LayeredVariables(
      this.#layers,
      this.#resolve,
      this.#magic,
      [{ vars, final: true, isTainted }, ...this.#topLayers],
      this.taint,
    );
  }
  forFile(): Scope {
    return new LayeredVariables(this.#layers, this.#resolve, this.#magic, this.#topLayers, this.taint, true);
  }
  lenient(): Scope {
    return wrapScope(this, {
      asWritten: () => this.asWritten(),
      lookup: name => {
        const value = this.lookup(name);
        return value instanceof Undefined ? resolveWhereDefined(this.#definition(name)!.value, this, this.#resolve) : value;
      },
    });
  }

  asWritten(): Scope {
    return wrapScope(this, {
      lookup: name => {
        const found = this.#definition(name);
        if (found?.tainted) markTainted(this);
        return found?.value;
      },
    });
  }

  lookup(name: string): Value | undefined {
    const known = this.#values.get(name);
    // Not `??`: None is a value.
    const value = known === undefined ? this.#firstRead(name) : known;
    if (this.#tainted.has(name)) markTainted(this);
    return value;
  }

  names(): Iterable<string> {
    const names = new Set(this.#magic.names());
    for (const { vars } of [...this.#topLayers, ...this.#layers]) for (const name of vars.keys()) names.add(name);
    return names;
  }

  isTemplated(name: string): boolean {
    const { value, final } = this.#definition(name) ?? { final: true };
    return !final && typeof value === 'string' && /\{[{%#]/.test(value);
  }

  textClass(name: string, keepsTypes: boolean): string {
    if (this.#tainted.has(name)) return 'AnsibleUnsafeText';
    if (!definedIn(this.#topLayers, name) && this.#magic.lookup(name) !== undefined) return 'str';
    // A fact that was set: mostly by a template, which makes new text unless types are kept.
    if (!keepsTypes && this.#definition(name)?.fact === true) return 'str';
    if (!this.isTemplated(name)) return 'AnsibleUnicode';
    const [, other] = /^\{\{\s*([A-Za-z_]\w*)\s*\}\}$/.exec(String(this.#definition(name)?.value)) ?? [];
    return other === undefined ? 'str' : this.textClass(other, keepsTypes);
  }

  #firstRead(name: string): Value | undefined {
    const found = this.#definition(name);
    if (found === undefined) return undefined;
    const { value, tainted } = withTaint(this, () => (found.final ? found.value : this.#evaluate(name, found.value)));
    this.#values.set(name, value);
    if (!found.isMagic && someItem(value, found.tainted || tainted ? mayHoldTemplate : isUnsafe)) this.#tainted.add(name);
    return value;
  }
  #definition(name: string): Definition | undefined {
    const top = definedIn(this.#topLayers, name);
    if (top) return top;
    const magic = name === 'vars' ? new ScopeDict(this) : this.#magic.lookup(name);
    return magic === undefined ? definedIn(this.#layers, name) : { value: magic, final: true, tainted: false, isMagic: true };
  }

  #evaluate(name: string, value: Value): Value {
    if (this.#evaluating.has(name)) {
      const names = [...this.#evaluating];
      const circle = [...names.slice(names.indexOf(name)), name].join(' → ');
      throw new KplayError('E_TEMPLATE', `the variable ${name} refers to itself: ${circle}`);
    }
    checkLimit('E_TEMPLATE', 'templateDepth', `the chain of variables that leads to ${name}`, this.#evaluating.size + 1);
    this.#evaluating.add(name);
    try {
      return this.#resolve(value, this, name);
    } catch (error) {
      // Ansible hands on an undefined value, so that `default` and `is defined` may still look at it.
      if (error instanceof KplayError && error.code === 'E_UNDEFINED') return new Undefined(`${str(value)}: ${error.message}`, false, name);
      throw error;
    } finally {
      this.#evaluating.delete(name);
    }
  }
}

/** Without an iterator: each task asks for thirty names that nobody defines, and its garbage was a fifth of a run's. */
const definedIn = (layers: readonly Layer[], name: string): Definition | undefined => {
  for (let at = 0; at < layers.length; at += 1) {
    const value = layers[at]!.vars.get(name);
    if (value === undefined) continue;
    const { final, isTainted, merges } = layers[at]!;
    const own = { value, final: final && isTainted?.(name) !== false, tainted: isTainted?.(name) ?? false, fact: final };
    const below = merges && value instanceof Map ? definedIn(layers.slice(at + 1), name) : undefined;
    return below?.value instanceof Map ? mergedDefinition(below, own) : own;
  }
  return undefined;
};
/** Where only one of them may hold templates, the texts of the other stay as they are. */
const mergedDefinition = (low: Definition, high: Definition): Definition => {
  const final = low.final && high.final;
  const [lowest, highest] = [low, high].map(one => (one.final && !final ? markUnsafe(one.value) : one.value)) as [Value, Value];
  return { value: merged(lowest, highest), final, tainted: low.tainted || high.tainted };
};

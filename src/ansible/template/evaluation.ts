import type { KplayError } from '../../model/errors.ts';
import { watchTaint, type Scope } from '../value/scope.ts';
import type { NamedArguments } from '../value/call.ts';
import { Undefined, type Value } from '../value/value.ts';
import { Budget } from './budget.ts';
import { SpeculationRejected, type TemplateIo } from './io.ts';
import type { OnDifference } from './difference.ts';
import type { TemplateOptions } from '../../model/module.ts';
import type { Semantics } from './semantics.ts';
import type { Syntax } from './language/syntax.ts';
import type { JoinPieces } from './result.ts';

export type Filter = (input: Value, args: readonly Value[], named: NamedArguments, context: EvaluationContext) => Value;
export type Test = (input: Value, args: readonly Value[], named: NamedArguments, context: EvaluationContext) => boolean;
/** One answer for each term, or several; never changes anything but what its kind is for (password). */
export type Lookup = (terms: readonly Value[], named: NamedArguments, context: EvaluationContext) => readonly Value[];

/** What the Templar does for its evaluations. */
export interface TemplateServices {
  readonly semantics: Semantics;
  readonly io: TemplateIo;
  /** Called before a lookup runs a program or sends a request. */
  onExternalCall(): void;
  filter(name: string): Filter | undefined;
  test(name: string): Test | undefined;
  lookup(name: string): Lookup | undefined;
  /** Ansible's own version of a built-in lookup, for a `feature` that kplay's lacks. E_TEMPLATE where Ansible is not installed. */
  ansibleLookup(name: string, feature: string): Lookup;
  /** The error for a lookup that is not there. */
  missingLookup(name: string): KplayError;
  global(name: string, context: EvaluationContext): Value | undefined;
  /** Undefined when there is no such file on the search path. */
  load(name: string, context: EvaluationContext): Template | undefined;
  /** A template file's result in the same scope. */
  renderFile(path: string, context: EvaluationContext, use: FileUse): Value;
  /** What a value with templates in it comes to, in the same scope. */
  render(value: Value, context: EvaluationContext): Value;
}

/** How a template renders a file. */
export interface FileUse {
  /** Beside those of the scope. */
  readonly variables: ReadonlyMap<string, Value>;
  readonly options: TemplateOptions;
  /** What comes out is no text, but what it would be in a playbook. */
  readonly keepsTypes: boolean;
}

/** What one evaluation of a template sees and can reach. */
export class EvaluationContext {
  readonly services: TemplateServices;
  readonly scope: Scope;
  readonly joinPieces: JoinPieces;
  readonly syntax: Syntax;
  readonly searchPath: readonly string[];
  readonly speculative: boolean;
  readonly onDifference: OnDifference | undefined;
  readonly onWarning: ((message: string) => void) | undefined;
  /** Whether a tainted value was read so far. */
  readonly isTainted: () => boolean;
  readonly budget = new Budget();
  /** Of the current statement, for messages. */
  place: { readonly file: string | undefined; readonly line: number } = { file: undefined, line: 1 };
  constructor(services: TemplateServices, scope: Scope, options: EvaluationOptions) {
    const { joinPieces, syntax, searchPath, speculative, onDifference, onWarning } = options;
    this.services = services;
    this.scope = scope;
    this.joinPieces = joinPieces;
    this.syntax = syntax;
    this.searchPath = searchPath;
    this.speculative = speculative;
    this.onDifference = onDifference;
    this.onWarning = onWarning;
    this.isTainted = watchTaint(scope);
  }
  get native(): boolean {
    return this.services.semantics.native;
  }
  get io(): TemplateIo {
    return this.services.io;
  }
  /** To be called before anything impure: what gives another answer each time. */
  rejectIfSpeculative(what: string): void {
    if (this.speculative) throw new SpeculationRejected(what);
  }
  /** To be called before running a program or sending a request, which may change a host or wait until it has changed. */
  beforeExternalCall(what: string): void {
    this.rejectIfSpeculative(what);
    this.services.onExternalCall();
  }
}
interface EvaluationOptions {
  readonly joinPieces: JoinPieces;
  readonly syntax: Syntax;
  readonly searchPath: readonly string[];
  readonly speculative: boolean;
  readonly onDifference?: OnDifference | undefined;
  readonly onWarning?: ((message: string) => void) | undefined;
}

const deepCopy = (value: Value): Value => {
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, deepCopy(item)]));
  return Array.isArray(value) && value.constructor === Array ? value.map(deepCopy) : value;
};

/** A compiled template: what it does, and the blocks a parent may place. */
export interface Template {
  readonly file: string | undefined;
  readonly body: readonly Execute[];
  readonly blocks: ReadonlyMap<string, Block>;
  /** It calls a method that changes lists or dicts. */
  readonly mutates: boolean;
}
/** A compiled statement: appends its pieces to `out`. */
export type Execute = (frame: Frame, out: Value[]) => void;
export type Block = (frame: Frame, out: Value[]) => void;

/** One template in an evaluation: the page itself, a file that it includes, or one that it imports. */
export class Instance {
  readonly context: EvaluationContext;
  readonly template: Template;
  /** Where the includer's own names are. */
  readonly #outer: Frame | undefined;
  readonly #seesScope: boolean;
  readonly #resolved = new Map<string, Value>();
  /** Definitions of each block, the youngest template's first. */
  readonly blocks = new Map<string, Block[]>();
  /** Where the page's top sets its names; a layout that it extends sees them too. */
  top: Frame | undefined;
  /** Set by `{% extends %}`: whose layout follows. */
  parent: Template | undefined;

  constructor(context: EvaluationContext, template: Template, { outer, seesScope = true }: { outer?: Frame; seesScope?: boolean } = {}) {
    this.context = context;
    this.template = template;
    this.#outer = outer;
    this.#seesScope = seesScope;
  }

  /** A name that no frame of this template holds. Looked up once per rendering. */
  resolve(name: string): Value {
    const set = this.top?.names.get(name);
    if (set !== undefined) return set;
    const known = this.#resolved.get(name);
    if (known !== undefined) return known;
    const value = this.#find(name);
    this.#resolved.set(name, value);
    return value;
  }
  #find(name: string): Value {
    const local = this.#outer?.find(name);
    if (local !== undefined) return local;
    const value = this.#seesScope ? this.context.scope.lookup(name) : undefined;
    // What a template appends to or updates is its own: variables outlive it.
    if (value !== undefined) return this.template.mutates ? deepCopy(value) : value;
    const global = this.context.services.global(name, this.context);
    return global === undefined ? new Undefined(`'${name}' is undefined`) : global;
  }
}

/** Names that statements set: one frame for each loop turn, macro call or block. */
export class Frame {
  readonly instance: Instance;
  readonly names = new Map<string, Value>();
  readonly #parent: Frame | undefined;
  constructor(instance: Instance, parent?: Frame) {
    this.instance = instance;
    this.#parent = parent;
  }
  /** Set in this frame or one around it; undefined when it is not. */
  own(name: string): Value | undefined {
    const value = this.names.get(name);
    return value === undefined ? this.#parent?.own(name) : value;
  }
  /** As an included template sees it: frames first, then whatever the includer's includer holds. */
  find(name: string): Value | undefined {
    const value = this.lookup(name);
    return value instanceof Undefined ? undefined : value;
  }
  lookup(name: string): Value {
    const value = this.own(name);
    return value === undefined ? this.instance.resolve(name) : value;
  }
  inner(): Frame {
    return new Frame(this.instance, this);
  }
  /** The frame of the page's top. */
  top(): Frame {
    return this.#parent ? this.#parent.top() : this;
  }
}

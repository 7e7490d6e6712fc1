import { KplayError } from '../../model/errors.ts';
import type { TemplateOptions } from '../../model/module.ts';
import { didYouMean } from '../../model/text/nearest.ts';
import type { SemanticsVersion } from '../../model/semantics.ts';
import { type NamedArguments, NO_NAMED_ARGUMENTS } from '../value/call.ts';
import { isText } from '../value/kinds.ts';
import { evaluationError } from '../value/errors.ts';
import { str } from '../value/repr.ts';
import { type Scope, withTaint } from '../value/scope.ts';
import type { Value } from '../value/value.ts';
import { type OnDifference, conditionDifference } from './difference.ts';
import { FilterPlugins } from './plugins/filter-plugins.ts';
import type { Filters } from './filters/define.ts';
import { filterNames } from './filters/index.ts';
import { makeGlobal } from './globals.ts';
import type { TemplateIo } from './io.ts';
import { builtInFilter, builtInTest, refuseWithoutAnsible } from './plugins/fallback.ts';
import type { PythonPlugins } from './plugins/python-plugins.ts';
import type { Statement } from './language/ast.ts';
import { type Inspection, inspectStatements } from './language/inspect.ts';
import { TemplateCache } from './template-cache.ts';
import { findLookup, lookupList } from './lookups/index.ts';
import { Renderer } from './renderer.ts';
import { EvaluationContext, type TemplateServices } from './evaluation.ts';
import { contextForFile, scopeForFile, withFileVariables } from './file-context.ts';
import { chooseSemantics, type Purpose, type Semantics } from './semantics.ts';
import { FILE_SYNTAX, isTemplate, readHeader, withOptions } from './language/syntax.ts';
import { testNames } from './tests.ts';

export interface TemplarOptions {
  /** Directories for `{% include %}` and relative lookups in playbook strings: in Ansible, the playbook's directory. */
  readonly searchPath?: readonly string[];
  /** Built-in filters beside Ansible's, by their full names. */
  readonly filters?: Filters;
  /** The user's own filters. A built-in one of the same name wins. */
  readonly plugins?: FilterPlugins;
  /** What kplay has not got itself; the user's own files among it come before what is built in. */
  readonly python?: PythonPlugins;
  /** Which ansible-core to follow; 2.18 by default. */
  readonly semantics?: SemanticsVersion;
  /** The setting `jinja2_native`: results keep their types in 2.18, too. */
  readonly keepsTypes?: boolean;
  /** Jinja's, by name. */
  readonly extensions?: readonly string[];
}
export interface ResolveOptions {
  /** Evaluated ahead of its turn: impure lookups and filters throw `SpeculationRejected`. */
  readonly speculative?: boolean;
  /**
   * What the result is for; `value` by default. Variables may hold what values cannot: in 2.18 text that to_json and its like made,
   * which stays text when another template prints it (VerbatimText), from 2.19 on tuples and ranges.
   */
  readonly as?: Purpose;
  /** Told of conditions that hold a template, and of lookups that failed with `errors='warn'`. */
  readonly onWarning?: ((message: string) => void) | undefined;
  /** Called for every result that the other ansible-core would make differently. */
  readonly onDifference?: OnDifference | undefined;
  readonly searchPath?: readonly string[];
}

const TAGGED = 'conditional statements should not include jinja2 templating delimiters such as {{ }} or {% %}. Found: ';

/** What Jinja's extensions add. */
const TAGS: Readonly<Record<string, readonly string[]>> = { 'jinja2.ext.do': ['do'], 'jinja2.ext.loopcontrols': ['break', 'continue'] };

/** Templates as Ansible evaluates them. Compiled templates are kept for the Templar's life. */
export class Templar {
  readonly version: SemanticsVersion;
  readonly #io: TemplateIo;
  readonly #searchPath: readonly string[];
  readonly #cache: TemplateCache;
  readonly #renderer: Renderer;
  readonly #services: TemplateServices;
  readonly #semantics: Semantics;
  readonly #python: PythonPlugins | undefined;
  /** Called before a lookup runs a program or sends a request. */
  onExternalCall = (): void => undefined;

  constructor(
    io: TemplateIo,
    {
      searchPath = [],
      filters = {},
      plugins = new FilterPlugins(),
      python,
      semantics = '2.18',
      keepsTypes = false,
      extensions = [],
    }: TemplarOptions = {},
  ) {
    this.#io = io;
    this.#searchPath = searchPath;
    this.version = semantics;
    this.#python = python;
    this.#semantics = chooseSemantics(semantics, keepsTypes);
    const own = new Map(Object.entries(filters));
    this.#services = {
      semantics: this.#semantics,
      io,
      onExternalCall: () => this.onExternalCall(),
      filter: name =>
        python?.filter(name, true) ?? builtInFilter(name, python) ?? own.get(name) ?? plugins.find(name) ?? python?.filter(name),
      test: name => python?.test(name, true) ?? builtInTest(name, python) ?? python?.test(name),
      lookup: name => python?.lookup(name, true) ?? findLookup(name) ?? python?.lookup(name),
      ansibleLookup: (name, feature) => python?.lookup(`ansible.builtin.${name}`) ?? refuseWithoutAnsible(`the ${name} lookup`, feature),
      missingLookup: name => {
        const hint = python?.hintFor(name);
        return evaluationError(`lookup plugin (${name}) not found${hint === undefined ? '' : ` (${hint})`}`);
      },
      global: makeGlobal,
      load: (name, context) => this.#renderer.load(name, context),
      renderFile: (path, context, file) => this.#renderer.renderPage(this.#renderer.read(path), path, contextForFile(path, context, file)),
      render: (value, context) => this.#renderer.resolve(value, this.#context(context.scope, context)),
    };
    const { filter, test } = this.#services;
    const tags = extensions.flatMap(name => TAGS[name] ?? []);
    this.#cache = new TemplateCache(this.#services, this.#semantics.syntax, {
      tag: name => tags.includes(name),
      filter: name => filter(name) !== undefined,
      test: name => test(name) !== undefined,
      hint: (kind, name) =>
        [didYouMean(name, kind === 'test' ? testNames() : [...filterNames(), ...own.keys(), ...plugins.names]), python?.hintFor(name)]
          .filter(hint => hint !== undefined)
          .join('; '),
    });
    this.#renderer = new Renderer(this.#services, this.#cache);
  }

  /** Whether a number that a template makes stays one: in 2.19, and with `jinja2_native`. */
  get keepsTypes(): boolean {
    return this.#semantics.keepsTypes;
  }

  /**
   * A variable's value: text templated with Ansible's conversions, containers deeply (dicts' keys are left alone, tuples become lists).
   * Text without a template comes back as it is. E_UNDEFINED, E_TEMPLATE, E_SYNTAX.
   */
  resolve(value: Value, scope: Scope, options: ResolveOptions = {}): Value {
    if (typeof value === 'string' && !isTemplate(value)) return value;
    return this.#convert(this.#renderer.resolve(value, this.#context(scope, options)), options);
  }

  /**
   * A `when`, `until`, `changed_when` or `failed_when` entry: a bool is itself; anything else is an expression. None and '' hold in 2.18; from
   * 2.19 on they are errors, as is any value but a bool.
   */
  condition(expression: Value, scope: Scope, options: ResolveOptions = {}): boolean {
    if (typeof expression === 'boolean') return expression;
    if (!this.#semantics.native && (expression === null || expression === '')) return true;
    const context = this.#context(scope, options);
    const tagged = this.#isTagged(expression);
    if (tagged && !this.#semantics.native) options.onWarning?.(TAGGED + str(expression));
    const { value: given, tainted } = withTaint(scope, () => (tagged ? this.#renderer.resolve(expression, context) : expression));
    if (typeof given === 'boolean') return given;
    if (isText(given) && tainted)
      throw new KplayError('E_TEMPLATE', 'Conditional is marked as unsafe, and cannot be evaluated.', {
        hint: 'data from a host would be evaluated as an expression: write the variable without braces or quotes',
      });
    const text = this.#semantics.expressionOf(given);
    if (text === '') return false;
    const verdict = this.#renderer.conditionValue(text, context);
    const message = context.onDifference && conditionDifference(verdict);
    if (message !== undefined) context.onDifference?.({ message, text });
    return this.#semantics.conditionHolds(verdict);
  }

  /** A template file's text: `#jinja2:` header, trim_blocks, include, import and extends relative to `searchPath`. E_FILE, E_SYNTAX … */
  renderFile(
    path: string,
    scope: Scope,
    searchPath: readonly string[],
    {
      speculative = false,
      onDifference,
      onWarning,
      ...options
    }: TemplateOptions & Pick<ResolveOptions, 'speculative' | 'onDifference' | 'onWarning'> = {},
  ): string {
    const source = this.#renderer.read(path);
    const context = new EvaluationContext(
      this.#services,
      withFileVariables(scopeForFile(scope, this.#semantics), this.#io.aboutFile(path, options), (value, inner) =>
        this.resolve(value, inner, { speculative }),
      ),
      {
        joinPieces: this.#semantics.joinFile,
        syntax: withOptions(FILE_SYNTAX, options),
        searchPath,
        speculative,
        onDifference,
        onWarning,
      },
    );
    return this.#semantics.fileText(this.#renderer.renderPage(source, path, context));
  }

  /** What `with_<name>` loops over: a lookup's answers as a list. The terms are evaluated already. */
  lookup(
    name: string,
    terms: readonly Value[],
    scope: Scope,
    { named = NO_NAMED_ARGUMENTS, ...options }: ResolveOptions & { readonly named?: NamedArguments | undefined } = {},
  ): readonly Value[] {
    const context = this.#context(scope, options);
    const found = this.#renderer.located(context, `lookup ${name}`, () => lookupList(name, terms, named, context));
    return found.map(value => this.#convert(value, options));
  }

  /**
   * Checks a text without evaluating it: E_SYNTAX with the place for what does not parse or names an unknown filter or test, E_TEMPLATE for a
   * lookup that it surely needs and that is not there.
   */
  inspect(text: string, kind: 'text' | 'condition' | 'file'): Inspection {
    const inspection = inspectStatements(this.#parse(text, kind), this.#semantics);
    const missing = inspection.lookups.find(name => !this.hasLookup(name));
    if (missing !== undefined) throw this.#services.missingLookup(missing);
    return inspection;
  }
  /** Makes the plugins in Python known that are in the directory of a playbook or role. */
  addPlugins(directory: string): void {
    this.#python?.add(directory);
  }
  /** Whether there is a lookup, and so a loop `with_NAME`. */
  hasLookup(name: string): boolean {
    return this.#services.lookup(name) !== undefined;
  }

  #parse(text: string, kind: 'text' | 'condition' | 'file'): readonly Statement[] {
    if (kind === 'condition' && !this.#isTagged(text)) return this.#cache.parseCondition(text);
    const { body, syntax } = readHeader(text, kind === 'file' ? FILE_SYNTAX : this.#semantics.syntax, this.#semantics.native);
    return this.#cache.parse(body, syntax);
  }

  #context(
    scope: Scope,
    { speculative = false, searchPath = this.#searchPath, onDifference, onWarning }: ResolveOptions,
  ): EvaluationContext {
    const { joinText, joinTextOfFile, syntax } = this.#semantics;
    const joinPieces = scope.isForFile ? joinTextOfFile : joinText;
    return new EvaluationContext(this.#services, scope, { joinPieces, syntax, searchPath, speculative, onDifference, onWarning });
  }
  #convert(result: Value, { as = 'value' }: ResolveOptions): Value {
    return this.#semantics.convertFor[as](result);
  }
  #isTagged(value: Value): boolean {
    if (typeof value !== 'string' || !isTemplate(value)) return false;
    return this.#semantics.native ? /^\s*\{[{%#].*[}%#]\}\s*$/s.test(value) : this.#cache.holdsTag(value);
  }
}

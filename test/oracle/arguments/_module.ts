import { globSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import * as z from 'zod';
import { canonical, isAnsibles } from '../../../src/ansible/playbook/module-choice.ts';
import { AnsibleCore, type AnsibleCoreOptions } from '../../../src/ansible/python/ansible-core.ts';
import { ModuleFinder } from '../../../src/ansible/python/finder.ts';
import { ForeignModules } from '../../../src/ansible/python/modules.ts';
import { fromPlain } from '../../../src/ansible/value/value.ts';
import { type Catalog, type DocumentedOptions, isThirdParty, type ModuleDefinition } from '../../../src/model/catalog.ts';
import { KplayError } from '../../../src/model/errors.ts';
import type { Controller, Fields } from '../../../src/model/module.ts';
import { catalog } from '../../../src/tasks/index.ts';
import { oracleBin } from '../../ansible/yaml/_oracle.ts';
import type { Evidence } from './_coverage.ts';

const SOURCES = resolve(import.meta.dirname, '../../../src');
const REFUSAL = /unsupported|not support|unrecognized key/i;

/** kplay's modules, and behind them those of the oracle, which are looked up and never run. */
export const catalogWithAnsible = (): Catalog => {
  const [packages] = globSync(join(oracleBin ?? '', '../lib/*/site-packages'));
  const known = catalog(undefined, new ForeignModules(new ModuleFinder([], () => packages), new AnsibleCore({} as AnsibleCoreOptions)));
  const registry = known.thirdParty!;
  // Each call parses the module's documentation.
  const parsed = new Map<string, DocumentedOptions | undefined>();
  const optionsOf = (name: string): DocumentedOptions | undefined => {
    if (!parsed.has(name)) parsed.set(name, registry.optionsOf?.(name));
    return parsed.get(name);
  };
  return { ...known, thirdParty: { ...registry, optionsOf } };
};

const noFiles = (): never => {
  throw new KplayError('E_FILE', 'this test has no files');
};
const controller: Controller = {
  check: false,
  diff: false,
  find: noFiles,
  render: noFiles,
  decrypt: noFiles,
  once: (_key, make) => make(),
  shared: (bytes, make) => make(bytes),
};

/** The errors that a module reports for these arguments before it contacts a host. */
const errorsOf = async (definition: ModuleDefinition, args: Fields): Promise<readonly string[]> => {
  const given = Object.fromEntries(Object.entries(args).map(([name, value]) => [canonical(name, definition), value]));
  // Samples are valid one by one, but not always together.
  const fields = definition.needsAnsible && z.object(definition.args.shape).safeParse(given).data;
  const feature = fields && definition.needsAnsible?.(fields);
  if (feature !== undefined) return [`${feature} is not supported`];
  const parsed = definition.args.safeParse(given);
  if (!parsed.success) return definition.open === true ? [] : parsed.error.issues.flatMap(messagesOf);
  if (definition.kind === 'action' || isThirdParty(definition)) return [];
  try {
    await definition.prepare(parsed.data, controller);
    return [];
  } catch (error) {
    if (error instanceof KplayError) return [error.message];
    throw error;
  }
};
interface Issue {
  readonly path: readonly PropertyKey[];
  readonly message: string;
  readonly errors?: readonly (readonly Issue[])[] | undefined;
}
const messagesOf = ({ path, message, errors = [] }: Issue): readonly string[] => [
  `${String(path.at(-1) ?? '')}: ${message}`,
  ...errors.flat().flatMap(messagesOf),
];

/** Passes arguments to the code that chooses between kplay's module and Ansible's, and then to kplay's module. */
export const evidenceOf = (fqcn: string, modules: Catalog, calls: readonly Fields[]): Evidence => {
  const definition = modules.get(fqcn);
  // The compiler implements include_tasks and the like itself. Their free-form text is `file`.
  if (definition === undefined || isThirdParty(definition))
    return { compared: calls.map(args => ('_raw_params' in args ? { ...args, file: '' } : args)), declines: () => false };
  const at = { file: fqcn, line: 1, col: 1 };
  const isHandedOver = (args: Fields): boolean =>
    isAnsibles(
      { asWritten: fqcn, args: new Map(Object.entries(args).map(([name, value]) => [name, { value: fromPlain(value), at }])) },
      {},
      modules,
    );
  const refuses = (message: string, name: string): boolean =>
    REFUSAL.test(message) && [name, canonical(name, definition)].some(one => new RegExp(`\\b${one}\\b`).test(message));
  return {
    // A task that is handed over compares Ansible with itself.
    compared: calls
      .filter(args => !isHandedOver(args))
      .map(args => ('_raw_params' in args ? { ...args, [canonical('_raw_params', definition)]: args['_raw_params'] } : args)),
    canonical: name => canonical(name, definition),
    declines: async (args, name) =>
      isHandedOver(name in args ? { [name]: args[name]! } : args) ||
      (await errorsOf(definition, args)).some(message => refuses(message, name)),
  };
};

/** The source of a module with all that it imports from src/tasks and src/hosts, without comments and the descriptions of arguments. */
export const sourceOf = (name: string): string => {
  const files = new Set(globSync(join(SOURCES, 'tasks/*/*.ts')).filter(file => readFileSync(file, 'utf8').includes(`'${name}'`)));
  const own = [...files].filter(file => file.endsWith(`/${name}.ts`));
  const reached = own.length > 0 ? new Set(own) : files;
  let source = '';
  for (const file of reached) {
    const text = readFileSync(file, 'utf8');
    source += text.replaceAll(/\/\*\*[^]*?\*\/|^\s*\/\/.*|\.describe\([^]*?['`"],?\s*\)/gm, '');
    for (const [, path = ''] of text.matchAll(/ from '(\.[^']+)'/g)) {
      const imported = resolve(dirname(file), path);
      if (['tasks', 'hosts'].some(layer => imported.startsWith(join(SOURCES, layer)))) reached.add(imported);
    }
  }
  return source;
};

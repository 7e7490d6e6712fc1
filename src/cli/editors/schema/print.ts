import { resolve } from 'node:path';
import { KplayError } from '../../../model/errors.ts';
import { plainText } from '../../docs/plain-text.ts';
import type { ValuesOf } from '../../../app/settings/option.ts';
import type { System } from '../../../app/system.ts';
import { SCHEMAS, type SchemaName, type schemaView } from '../choices.ts';
import { configSchema } from './config.ts';
import { inventorySchema, knownVariables } from './inventory.ts';
import { playbookSchema, tasksSchema } from './playbook.ts';
import type { Schema } from './values.ts';
import { variablesSchema } from './variables.ts';

const yaml = (...names: readonly string[]): readonly string[] => names.map(name => `${name}.{yml,yaml}`);
const NO_VARIABLES = ['!group_vars/**', '!host_vars/**', '!vars/*', '!defaults/*'];
const NO_TASKS = ['!roles/**', '!tasks/*', '!handlers/*'];

/** Each schema, and the usual globs of its files. */
const KINDS: Readonly<Record<SchemaName, { readonly title: string; readonly make: () => Schema; readonly files: readonly string[] }>> = {
  playbook: {
    title: 'kplay playbook',
    make: playbookSchema,
    files: [...yaml('playbooks/*', 'site', 'playbook'), ...NO_VARIABLES, ...NO_TASKS],
  },
  tasks: {
    title: 'kplay tasks',
    make: tasksSchema,
    files: [...yaml('{tasks,handlers}/*', 'roles/**/{tasks,handlers}/**/*'), ...NO_VARIABLES],
  },
  inventory: {
    title: 'kplay inventory',
    make: inventorySchema,
    files: [...yaml('inventory', 'hosts', 'inventory/*', 'inventories/*', 'inventories/*/*'), ...NO_VARIABLES, ...NO_TASKS, '!playbooks/*'],
  },
  variables: {
    title: 'kplay group_vars and host_vars',
    make: () => variablesSchema(knownVariables()),
    files: yaml('{group_vars,host_vars}/**/*'),
  },
  config: { title: 'kplay.config.yaml', make: configSchema, files: ['kplay.config.yaml'] },
};

export const schemaText = (name: SchemaName): string => {
  const { title, make } = KINDS[name];
  return `${JSON.stringify({ $schema: 'http://json-schema.org/draft-07/schema#', title, ...make() }, withoutMarkdown, 2)}\n`;
};
const withoutMarkdown = (key: string, value: unknown): unknown =>
  key === 'description' && typeof value === 'string' ? plainText(value) : value;

/** `kplay schema`. */
export const printSchema = (
  name: SchemaName | undefined,
  { settings = false }: ValuesOf<typeof schemaView.options>,
  system: System,
): number => {
  if (settings === (name !== undefined))
    throw new KplayError('E_USAGE', 'specify either a schema or --settings', { hint: `valid schemas: ${SCHEMAS.join(', ')}` });
  system.stdout.write(name === undefined ? settingsText(system.home) : schemaText(name));
  return 0;
};

/** For yaml-language-server, with the files that the build has written. */
const settingsText = (home: string): string => {
  const schemas = SCHEMAS.map(name => [resolve(home, `dist/schemas/${name}.json`), KINDS[name].files]);
  const settings = {
    'yaml.schemas': Object.fromEntries(schemas),
    'yaml.customTags': ['!vault scalar', '!unsafe scalar', '!unsafe sequence', '!unsafe mapping'],
  };
  return `${JSON.stringify(settings, null, 2)}\n`;
};

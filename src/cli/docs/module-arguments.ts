import * as z from 'zod';
import type { ModuleDefinition } from '../../model/catalog.ts';

/** The documentation of an argument, from its schema. */
export interface ArgumentDocs {
  /** Its name, then its aliases. */
  readonly names: readonly string[];
  readonly isRequired: boolean;
  readonly default?: string;
  readonly description: string;
  /** The allowed values; empty if any value is allowed. */
  readonly choices: readonly string[];
}

/** A module's page in a terminal. */
export interface ModulePage {
  readonly name: string;
  readonly summary: string;
  readonly notes: readonly string[];
  readonly arguments: readonly ArgumentDocs[];
}

export const argumentDocs = (task: ModuleDefinition): readonly ArgumentDocs[] => {
  const { properties = {} } = z.toJSONSchema(task.args, { io: 'input', unrepresentable: 'any' });
  return Object.entries(task.args.shape)
    .filter(([name]) => !name.startsWith('_'))
    .map(([name, type]) => {
      const property = properties[name];
      const others = Object.entries(task.aliases ?? {}).flatMap(([alias, canonical]) => (canonical === name ? [alias] : []));
      const made = z.safeParse(type, undefined);
      return {
        names: [name, ...others],
        isRequired: !made.success,
        ...(made.data !== undefined && { default: textOf(made.data) }),
        description: typeof property === 'object' ? (property.description ?? '') : '',
        choices: choicesOf(property),
      };
    });
};
const textOf = (value: unknown): string => (typeof value === 'string' && value !== '' ? value : JSON.stringify(value));

/** The words of an enumeration, wherever the schema keeps it. */
const choicesOf = (schema: unknown): readonly string[] => {
  if (typeof schema !== 'object' || schema === null) return [];
  if ('enum' in schema && Array.isArray(schema.enum)) return schema.enum.map(String);
  return Object.values(schema).flatMap(choicesOf);
};

/** Additional notes on a module, in Markdown. */
export const moduleNotes = (task: ModuleDefinition): readonly string[] => {
  const { collections = [], freeForm } = task;
  return [
    ...(collections.length === 0 ? [] : [`Also available as ${collections.map(each => `\`${each}.${task.name}\``).join(', ')}.`]),
    ...(freeForm === undefined || freeForm.startsWith('_') ? [] : [`Free-form text sets \`${freeForm}\`.`]),
    ...(task.kind === 'action' ? ['Runs on the controller.'] : []),
    ...(task.kind === 'module' && task.checkMode === 'skip' ? ['Skipped in check mode.'] : []),
  ];
};

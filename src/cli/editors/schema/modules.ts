import * as z from 'zod';
import { metaVerbs } from '../../../engine/host/meta.ts';
import type { ModuleDefinition } from '../../../model/catalog.ts';
import { ROLE_ARGS } from '../../../ansible/playbook/arguments/include-arguments.ts';
import { BUILTIN, type STATEMENTS } from '../../../ansible/playbook/modules.ts';
import { catalog } from '../../../tasks/index.ts';
import { type ArgumentDocs, argumentDocs, moduleNotes } from '../../docs/module-arguments.ts';
import { ansibleOnlyArguments, ansibleOnlyChoices } from './ansible-only.ts';
import { described, each, orText, ref, type Schema, type Schemas, TEMPLATE, tolerating, YAML_BOOLEAN } from './values.ts';

/** A module or statement that a task can use. */
export interface ModuleSchema {
  readonly name: string;
  readonly collections: readonly string[];
  readonly summary: string;
  readonly args: Schema;
}

/** The statements of the language, kplay's modules, and those of ansible.builtin that it leaves to Ansible. */
export const moduleSchemas = (): readonly ModuleSchema[] => {
  const { get, names } = catalog();
  return [
    ...Object.entries(statements()).map(([name, [summary, args]]) => ({ name, collections: [], summary, args })),
    ...names().map(name => ownModule(get(name)!)),
    ...BUILTIN.filter(name => !get(name)).map(name => ({ name, collections: [], summary: BY_ANSIBLE, args: ANY_ARGUMENTS })),
  ];
};

const BY_ANSIBLE = "Ansible's module, which kplay runs if Ansible is installed.";
/** A string is `k=v`, free-form or a template, and is not validated. */
const ANY_ARGUMENTS: Schema = { type: ['object', 'string', 'null'] };
const argumentsOf = (properties: Schemas, isOpen = false): Schema => ({
  ...ANY_ARGUMENTS,
  properties,
  // Undocumented arguments, such as `_raw_params`.
  patternProperties: { [`${TEMPLATE}|^_`]: true },
  additionalProperties: isOpen,
});

const statements = (): Readonly<Record<(typeof STATEMENTS)[number], readonly [summary: string, args: Schema]>> => {
  const file = { description: 'The file of tasks.' };
  const apply = { description: 'Keywords to apply to the included tasks.' };
  const role = each(
    ROLE_ARGS.filter(name => !name.startsWith('_') && name !== 'apply'),
    () => true,
  );
  return {
    include_tasks: ['Include the tasks of a file at run time.', argumentsOf({ file, apply })],
    import_tasks: ['Import the tasks of a file before the run starts.', argumentsOf({ file })],
    include_role: ['Include a role at run time.', argumentsOf({ ...role, apply })],
    import_role: ['Import a role before the run starts.', argumentsOf(role)],
    meta: ['Control the run itself, such as flush_handlers or end_play.', orText({ enum: metaVerbs() })],
  };
};

/** No argument is required, because `args` or `module_defaults` may supply it, even from another file. */
const ownModule = (module: ModuleDefinition): ModuleSchema => {
  const { name, collections = [], summary, open = false, standsFor } = module;
  const own = argumentDocs(module).flatMap(docs => docs.names.map(spelling => [spelling, argumentSchema(module, docs, spelling)]));
  const others = each(ansibleOnlyArguments(name), () => ({ description: `With this argument, the task uses ${BY_ANSIBLE}` }));
  return {
    name,
    collections,
    summary: [summary, ...moduleNotes(module)].join(' '),
    args: argumentsOf({ ...others, ...Object.fromEntries(own) }, open || standsFor !== undefined),
  };
};

const argumentSchema = (module: ModuleDefinition, docs: ArgumentDocs, spelling: string): Schema => {
  const [name = ''] = docs.names;
  const notes = [
    ...(spelling === name ? [] : [`Alias of \`${name}\`.`]),
    docs.description,
    ...(docs.isRequired ? ['Required.'] : []),
    ...(docs.default === undefined ? [] : [`By default \`${docs.default}\`.`]),
  ];
  const choices = [...docs.choices, ...ansibleOnlyChoices(module.name, name)];
  // The task may be dispatched to another module, which accepts other values.
  return described(notes.join(' ').trim(), module.standsFor === undefined ? valueSchema(module.args.shape[name], choices) : {});
};

/**
 * Arguments coerce their input, which their JSON Schema does not show, so sample values are tried. If the type is unclear, any value is
 * allowed.
 */
const valueSchema = (type: z.ZodType, choices: readonly string[]): Schema => {
  const read = (value: unknown): unknown => z.safeParse(type, value).data;
  const takes = (value: unknown): boolean => z.safeParse(type, value).success;
  if (takes('any text') || takes([]) || takes({})) return {};
  if (choices.some(takes)) {
    const booleans = [true, false].filter(takes);
    const numbers = choices.map(Number).filter(Number.isFinite);
    const unquoted = [...booleans, ...numbers];
    const listed = unquoted.length === 0 ? { enum: choices } : tolerating({ enum: unquoted }, { enum: choices });
    return orText(listed, ...(booleans.length === 0 ? [] : [YAML_BOOLEAN]));
  }
  if (read('yes') === true && read('no') === false) return ref('boolean');
  return read('7') === 7 ? ref('number') : {};
};

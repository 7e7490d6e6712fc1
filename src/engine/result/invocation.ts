import type { Fields } from '../../model/module.ts';
import type { ModuleDefinition } from '../../model/catalog.ts';

/** Names of arguments that nobody is told: those that Ansible takes for secrets, contents of files, and what commands are fed. */
const SECRET = /pass(?!ive)|secret|token|cryptkey|^(content|stdin)$/i;
const HIDDEN = 'VALUE_SPECIFIED_IN_NO_LOG_PARAMETER';

/** With what a module was called, defaults and all: what `-vvv` shows of Ansible's modules. */
export const invocationFields = ({ args: { shape } }: ModuleDefinition, args: Readonly<Record<string, unknown>>): Fields => {
  const given = Object.keys({ ...shape, ...args }).map(name => {
    const value = args[name] ?? null;
    return [name, SECRET.test(name) && value !== null ? HIDDEN : value];
  });
  return { invocation: { module_args: JSON.parse(JSON.stringify(Object.fromEntries(given))) as Fields } };
};

import type { Fields } from '../../model/module.ts';
import type { ModuleDefinition } from '../../model/catalog.ts';

/** Arguments that are redacted: those that Ansible treats as secrets, file contents, and a command's stdin. */
const SECRET = /pass(?!ive)|secret|token|cryptkey|^(content|stdin)$/i;
const HIDDEN = 'VALUE_SPECIFIED_IN_NO_LOG_PARAMETER';

/** The module's arguments including defaults, as `-vvv` shows them in Ansible. */
export const invocationFields = ({ args: { shape } }: ModuleDefinition, args: Readonly<Record<string, unknown>>): Fields => {
  const given = Object.keys({ ...shape, ...args }).map(name => {
    const value = args[name] ?? null;
    return [name, SECRET.test(name) && value !== null ? HIDDEN : value];
  });
  return { invocation: { module_args: JSON.parse(JSON.stringify(Object.fromEntries(given))) as Fields } };
};

import type { Fields } from '../../model/module.ts';
import type { ModuleDefinition } from '../../model/catalog.ts';

/** Arguments that are redacted: those that Ansible treats as secrets, file contents, and a command's stdin. */
const SECRET = /pass(?!ive)|secret|token|cryptkey|^(content|stdin)$/i;
const HIDDEN = 'VALUE_SPECIFIED_IN_NO_LOG_PARAMETER';

/** At any depth, because logins and a release's `secret_values` are parts of other arguments. */
const redacted = (name: string, value: unknown): unknown => (SECRET.test(name) && value !== null && value !== undefined ? HIDDEN : value);

/** The module's arguments including defaults, as `-vvv` shows them in Ansible. */
export const invocationFields = ({ args: { shape } }: ModuleDefinition, args: Readonly<Record<string, unknown>>): Fields => {
  const given = Object.fromEntries(Object.keys({ ...shape, ...args }).map(name => [name, args[name] ?? null]));
  return { invocation: { module_args: JSON.parse(JSON.stringify(given, redacted)) as Fields } };
};

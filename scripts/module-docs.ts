import type { ModuleDefinition } from '../src/model/catalog.ts';
import { type ArgumentDocs, argumentDocs, moduleNotes } from '../src/cli/docs/module-arguments.ts';

/** docs/reference/modules.md: every module with its arguments, from the schemas that validate them. */
export const moduleDocs = (tasks: readonly ModuleDefinition[]): string =>
  [
    '# Built-in modules',
    '',
    'These modules are built in. Call one by its short name, as `ansible.builtin.NAME`, or by a collection name that its section lists.',
    'Strings, numbers and booleans in arguments are converted as in Ansible. Other modules run as',
    '[third-party modules](../guides/third-party-modules.md).',
    '',
    '`kplay doc NAME` prints the same reference in a terminal. `npm run docs` generates this page from the argument schemas; do not edit it.',
    '',
    tasks.map(({ name }) => `[${name}](#${name})`).join(' · '),
    ...tasks.flatMap(section),
    '',
  ].join('\n');

const section = (task: ModuleDefinition): readonly string[] => {
  const notes = moduleNotes(task);
  return ['', `## ${task.name}`, '', task.summary, ...(notes.length === 0 ? [] : ['', notes.join(' ')]), ...table(argumentDocs(task))];
};

const table = (all: readonly ArgumentDocs[]): readonly string[] => {
  if (all.length === 0) return [];
  const lines = all.map(({ names, isRequired, default: given, description, choices }) => {
    const meaning = [description, ...(choices.length === 0 ? [] : [`One of ${choices.map(code).join(', ')}.`])].join(' ');
    const cells = [names.map(code).join(', '), isRequired ? '*required*' : given === undefined ? '' : code(given), meaning.trim()];
    return `| ${cells.map(cell => cell.replaceAll('|', '\\|').replaceAll('\n', ' ')).join(' | ')} |`;
  });
  return ['', '| Argument | Default | Description |', '| --- | --- | --- |', ...lines];
};
const code = (text: string): string => `\`${text}\``;

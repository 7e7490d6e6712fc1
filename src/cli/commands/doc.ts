import { KplayError } from '../../model/errors.ts';
import type { ModuleDefinition } from '../../model/catalog.ts';
import { didYouMean } from '../../model/text/nearest.ts';
import { catalog } from '../../tasks/index.ts';
import { type ArgumentDocs, type ModulePage, argumentDocs, moduleNotes } from '../docs/module-arguments.ts';
import { thirdPartyDocs } from '../docs/third-party-module.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { docs } from '../../app/settings/definitions/commands.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { galaxyPaths } from '../../app/settings/settings.ts';
import type { System } from '../../app/system.ts';

/** `kplay doc`: prints the reference of a built-in or third-party module. */
export const printDocs = async (
  names: readonly string[],
  { list = false }: ValuesOf<typeof docs.options>,
  system: System,
): Promise<number> => {
  const { stdout, cwd, env } = system;
  const modules = catalog();
  if (list === names.length > 0)
    throw new KplayError('E_USAGE', 'specify either a module or --list', { hint: 'for example: kplay doc copy' });
  // One line per module if the output is not a terminal.
  if (list) {
    const all = modules.names().map(name => modules.get(name)!);
    stdout.write(listOf(all, stdout.columns ?? Infinity));
    return 0;
  }
  const config = await loadConfig(cwd, env);
  const settings = { ...config, ...galaxyPaths(config) };
  const found = names.map(name => {
    const module = modules.get(name);
    const page = module ? ownDocs(module) : thirdPartyDocs(name, settings, system);
    if (page) return page;
    const short = name.split('.').at(-1) ?? '';
    throw new KplayError('E_USAGE', `module ${name} was not found in kplay or in an installed Ansible`, {
      hint: didYouMean(short, modules.names()) ?? 'list the built-in modules with: kplay doc --list',
    });
  });
  stdout.write(found.map(page => pageOf(page, stdout.columns ?? 80)).join('\n'));
  return 0;
};
const ownDocs = (module: ModuleDefinition): ModulePage => ({
  name: module.name,
  summary: plain(module.summary),
  notes: moduleNotes(module).map(plain),
  arguments: argumentDocs(module).map(argument => ({ ...argument, description: plain(argument.description) })),
});

const listOf = (modules: readonly ModuleDefinition[], width: number): string => {
  const column = Math.max(...modules.map(({ name }) => name.length)) + 2;
  return modules.map(({ name, summary }) => name.padEnd(column) + wrapped(plain(summary), width, column).trimStart()).join('');
};

const pageOf = ({ name, summary, notes, arguments: all }: ModulePage, width: number): string =>
  [
    `${name}\n`,
    ...[summary, ...notes].map(text => wrapped(text, width, 2)),
    ...all.map(argument => `\n${argumentText(argument, width)}`),
  ].join('');

const argumentText = ({ names, isRequired, default: given, description, choices }: ArgumentDocs, width: number): string => {
  const [name = '', ...others] = names;
  const about = isRequired ? ', required' : given === undefined ? '' : `, default ${given}`;
  const oneOf = choices.length === 0 ? [] : [`One of ${choices.join(', ')}.`];
  const also = others.length === 0 ? [] : [`Aliases: ${others.join(', ')}.`];
  return `  ${name}${about}\n${[description, ...oneOf, ...also].map(text => wrapped(text, width, 6)).join('')}`;
};
const plain = (markdown: string): string => markdown.replaceAll('`', '');

/** Wraps text to `width` columns and indents each line. */
const wrapped = (text: string, width: number, indent: number): string => {
  const lines: string[] = [];
  for (const word of text.split(/\s+/).filter(Boolean)) {
    const longer = `${lines.at(-1) ?? ''} ${word}`;
    if (lines.length > 0 && indent + longer.length <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines.map(line => `${' '.repeat(indent)}${line}\n`).join('');
};

import { join } from 'node:path';
import { guardNames } from '../../../cluster/guard/required-permits.ts';
import { inventoryOf, labFromEnv } from '../../../lab/lab.ts';
import { isTemplate } from '../../../ansible/playbook/fields.ts';
import { SPECIAL_TAGS } from '../../../ansible/playbook/select.ts';
import type { Task } from '../../../ansible/playbook/types.ts';
import { plainText } from '../../docs/plain-text.ts';
import { playbookPath } from '../../../app/settings/settings.ts';
import { path } from '../../../app/settings/value-types.ts';
import type { System } from '../../../app/system.ts';
import { isPlaybook, offerPaths, orNothing, playbooksIn } from './files.ts';
import { type Candidate, named, type Offer, offer } from './offer.ts';
import type { Position, Slot } from './position.ts';
import { asExpanded, inventoryIn, type Project, projectOf } from './project.ts';

interface Context extends Project {
  readonly others: readonly Slot[];
  readonly system: System;
}
type Complete = (text: string, context: Context) => Offer | Promise<Offer>;

/**
 * Completes the value of an option or argument. A new option needs no entry here if it has choices, is a path, or uses a known placeholder.
 */
export const offerValues = async ({ placeholder, flag, text }: Slot, position: Position, system: System): Promise<Offer> => {
  if (placeholder.choices) return offer(text, named(placeholder.choices));
  const isPath = flag === undefined || flag.option.type.fromArgument === path.fromArgument;
  const complete =
    BY_NAME[flag?.key ?? `kplay ${position.path.join(' ')}`] ?? BY_PLACEHOLDER[placeholder.name] ?? (isPath ? files : nothing);
  const project = await projectOf(position.others, system);
  const lab = position.path[0] === 'lab' && { flags: { inventory: orNothing(() => [inventoryOf(labFromEnv(system.env))]) ?? [] } };
  return await complete(text, { ...project, ...lab, others: position.others, system });
};

const nothing: Complete = text => offer(text, []);
const files: Complete = (text, { system }) => offerPaths(text, system.cwd);
const directories: Complete = (text, { system }) => offerPaths(text, system.cwd, () => false);
const afterAt = (text: string): string => text.slice(text.indexOf('@') + 1);

/** A bare name is looked for in `playbooks/` too, and last among kplay's own. */
const playbooks: Complete = (text, { config, system }) => {
  const paths = offerPaths(text, system.cwd, isPlaybook);
  if (text.includes('/')) return paths;
  const project = config.dir === undefined ? [] : playbooksIn(join(config.dir, 'playbooks'), text);
  return offer(text, [...paths.candidates, ...project], playbooksIn(join(system.home, 'playbooks'), text));
};

const namesIn = (project: Project): Record<'hosts' | 'groups', readonly Candidate[]> => {
  const inventory = inventoryIn(project);
  const hosts = named(inventory?.hosts.keys() ?? []);
  const groups = [...(inventory?.groups.keys() ?? [])].filter(name => name !== 'ungrouped' || inventory?.groups.get(name)?.hosts.size);
  return { hosts, groups: hosts.length === 0 ? [] : named(groups, 'group') };
};
const LOCALHOST = named(['localhost']);
const hosts: Complete = (text, context) => offer(text, namesIn(context).hosts, LOCALHOST);
const groups: Complete = (text, context) => offer(text, namesIn(context).groups);

/** Completes the last part of `a,b`, `a:&b` or `a:!b`. A colon separates only if there is no comma, and may be part of an address. */
const pattern: Complete = (text, context) => {
  const all = Object.values(namesIn(context)).flat();
  const lastOf = (parts: readonly string[]): Offer => {
    const before = parts.map(part => part.replace(/^\s*[!&]?/, ''));
    const typed = before.pop()!;
    if (typed.startsWith('@')) return offerPaths(afterAt(typed), context.system.cwd);
    return offer(typed, without(all, before), LOCALHOST);
  };
  const found = lastOf(text.split(','));
  return found.candidates.length > 0 || text.includes(',') ? found : lastOf(text.split(':'));
};
const without = (all: readonly Candidate[], names: readonly string[]): readonly Candidate[] =>
  all.filter(({ name }) => !names.includes(name));

const guardAtHost: Complete = (text, context) => {
  const guards = guardNames().map(name => ({ name: `${name}@`, isUnfinished: true }));
  return text.includes('@') ? hosts(afterAt(text), context) : offer(text, guards);
};

/** The tasks of the playbooks on the command line. */
const tasksOf = async ({ flags, config, others, system }: Context): Promise<readonly Task[]> => {
  const found = others
    .filter(({ placeholder, flag }) => placeholder.name === 'playbook' && !flag)
    .flatMap(({ text }) => orNothing(() => playbookPath(asExpanded(text, system.env), flags, config, system)) ?? []);
  const { tasksIn } = await import('./tasks.ts');
  return orNothing(() => tasksIn(found, { flags, config })) ?? [];
};
const literal = (texts: readonly string[]): readonly Candidate[] => named(texts.filter(text => !isTemplate(text)));

const tags: Complete = async (text, context) => {
  const before = text.split(',').map(tag => tag.trimStart());
  const typed = before.pop()!;
  return offer(typed, without(literal((await tasksOf(context)).flatMap(task => task.tags)), before), named(SPECIAL_TAGS));
};
const taskNames: Complete = async (text, context) =>
  offer(text, literal((await tasksOf(context)).flatMap(({ name }) => name?.value ?? [])));

const modules: Complete = async text => {
  const { get, names } = (await import('../../../tasks/index.ts')).catalog();
  const own = names().map(name => get(name)!);
  const full = own.flatMap(({ name, collections = ['ansible.builtin'] }) => collections.map(collection => `${collection}.${name}`));
  return offer(
    text,
    own.map(({ name, summary }) => ({ name, about: plainText(summary) })),
    named(full),
  );
};

/** By the placeholder's name in a usage or a flag. */
const BY_PLACEHOLDER: Readonly<Record<string, Complete>> = {
  playbook: playbooks,
  pattern,
  host: hosts,
  group: groups,
  tags,
  module: modules,
  file: files,
  path: files,
  directory: directories,
  directories: (text, context) => directories(text.split(':').at(-1)!, context),
  'label@file': (text, context) => files(afterAt(text), context),
  'guard@host': guardAtHost,
  vars: (text, context) => (text.startsWith('@') ? files(afterAt(text), context) : nothing(text, context)),
  // Any other argument is completed as a file, as shells do.
  ...Object.fromEntries(['name', 'names', 'count', 'cluster', 'texts', 'words', 'command', 'run'].map(name => [name, nothing])),
};
/** For ambiguous placeholders: by the option's key, or by the command for an argument. */
const BY_NAME: Readonly<Record<string, Complete>> = { module: modules, startAtTask: taskNames, 'kplay logs': hosts };

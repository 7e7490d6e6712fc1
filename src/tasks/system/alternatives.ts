import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change } from '../../model/module.ts';
import { type Alternative, type Alternatives, alternatives as known, type Subcommand } from '../../hosts/probes/system/alternatives.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { argsOf, choice, int, listOf, nonEmpty, optional, path, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';

const subcommand = z.strictObject({
  name: str.describe('Name of the subcommand.'),
  link: path.describe('Path of the symlink.'),
  path: path.describe('Target of the symlink.'),
});
const args = argsOf(() => ({
  name: str.describe('Name of the link group, such as `editor`.'),
  path: optional(path).describe('Program that the link should point to.'),
  family: optional(str).describe('Family of the alternative. Red Hat and derivatives only.'),
  link: nonEmpty(path).describe('Path of the symlink, such as `/usr/bin/editor`. Required for a new group.'),
  priority: optional(int).describe('Priority. In auto mode, the highest priority is selected. Defaults to 50 for a new alternative.'),
  state: choice('present', 'selected', 'auto', 'absent')
    .default('selected')
    .describe('`present` registers the alternative, `selected` also selects it, and `auto` selects by priority.'),
  subcommands: optional(listOf(subcommand)).describe('Dependent links: `name`, `link`, `path`.'),
})).refine(params => params.path !== undefined || params.family !== undefined, { error: 'one of the following is required: path, family' });
type Args = z.output<typeof args>;

interface Seen {
  readonly known: Alternatives;
  readonly file: Stat | undefined;
}
const ownOf = ({ path: wanted }: Args, seen: Alternatives): Alternative | undefined => seen.all.find(each => each.path === wanted);
const textOf = (subcommands: readonly Subcommand[]): string =>
  subcommands
    .map(({ name, link, path: target }) => `${name} ${link} ${target}`)
    .toSorted()
    .join('\n');

/** What is to be registered anew, field by field. */
const registration = (params: Args, seen: Alternatives): readonly Change[] => {
  const own = ownOf(params, seen);
  const { path: wanted, priority, subcommands } = params;
  if (wanted === undefined) return [];
  if (own === undefined) return [{ key: 'path', before: null, after: wanted }];
  const [before, after] = [textOf(own.subcommands), textOf(subcommands ?? own.subcommands)];
  return [
    ...(priority === undefined || priority === own.priority ? [] : [{ key: 'priority', before: own.priority, after: priority }]),
    ...(before === after ? [] : [{ key: 'subcommands', before, after }]),
  ];
};

const isSelected = ({ path: wanted, family }: Args, { current, all }: Alternatives): boolean =>
  current !== undefined &&
  (current === wanted || (family !== undefined && all.some(each => each.path === current && each.family === family)));

/** community.general.alternatives. */
export const alternatives = defineModule<Seen>()({
  name: 'alternatives',
  collections: ['community.general'],
  summary: 'Manage alternatives with update-alternatives.',
  args,
  aliases: { slaves: 'subcommands' },
  reach: 'host',
  observe: params => ({
    known: { kind: known, subject: params.name },
    file: params.path === undefined ? undefined : { kind: stat, subject: params.path },
  }),

  analyze(params, { known: seen, file }) {
    const { state, name, path: wanted, family = '', link } = params;
    if (state === 'absent') return ownOf(params, seen) === undefined ? [] : [{ key: 'path', before: wanted ?? null, after: null }];
    const registers = registration(params, seen);
    if (registers.length > 0 && file?.target === undefined) throw new KplayError('E_STATE', `Specified path ${wanted} does not exist`);
    if (registers.length > 0 && (link ?? seen.link) === undefined)
      throw new KplayError('E_STATE', 'Needed to install the alternative, but unable to do so as we are missing the link', {
        hint: `set \`link\` to the symlink that should point to ${name}`,
      });
    return [
      ...registers,
      ...(state === 'selected' && !isSelected(params, seen)
        ? [{ key: 'selected', before: seen.current ?? null, after: wanted ?? family }]
        : []),
      ...(state === 'auto' && seen.isManual ? [{ key: 'mode', before: 'manual', after: 'auto' }] : []),
    ];
  },

  act: (params, { known: seen }, changes) =>
    commandsFor(params, seen, changes).map(words => ({ script: sh`PATH=$PATH:/usr/sbin LC_ALL=C update-alternatives ${words}` })),
  result: ({ name, path: wanted, family = '', state }, _seen, changes) => ({
    msg: [
      ...(state === 'absent' && changes.length > 0 ? [`Remove alternative '${wanted}' from '${name}'.`] : []),
      ...(state !== 'absent' && changes.some(isRegistration) ? [`Install alternative '${wanted}' for '${name}'.`] : []),
      ...(changes.some(({ key }) => key === 'selected') ? [`Set alternative '${wanted ?? family}' for '${name}'.`] : []),
      ...(changes.some(({ key }) => key === 'mode') ? [`Set alternative to auto for '${name}'.`] : []),
    ].join(' '),
  }),
});

const isRegistration = ({ key }: Change): boolean => ['path', 'priority', 'subcommands'].includes(key);

const commandsFor = (params: Args, seen: Alternatives, changes: readonly Change[]): readonly (readonly string[])[] => {
  const { name, path: wanted = '', family, state } = params;
  if (state === 'absent') return [['--remove', name, wanted]];
  const own = ownOf(params, seen);
  const followers = (params.subcommands ?? own?.subcommands ?? []).flatMap(each => ['--slave', each.link, each.name, each.path]);
  const install = ['--install', params.link ?? seen.link ?? '', name, wanted, String(params.priority ?? own?.priority ?? 50)];
  return [
    ...(changes.some(isRegistration) ? [[...install, ...(family === undefined ? [] : ['--family', family]), ...followers]] : []),
    ...(changes.some(({ key }) => key === 'selected') ? [['--set', name, wanted || (family ?? '')]] : []),
    ...(changes.some(({ key }) => key === 'mode') ? [['--auto', name]] : []),
  ];
};

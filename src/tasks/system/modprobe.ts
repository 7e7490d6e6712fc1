import type * as z from 'zod';
import type { Change, Step } from '../../model/module.ts';
import { directoryFiles, type DirectoryFile } from '../../hosts/probes/directory-files.ts';
import { loaded, IS_LOADED_FUNCTION } from '../../hosts/probes/kernel.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { argsOf, choice, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { shlexSplit } from '../../ansible/value/text/shlex.ts';
import { writeTextFile } from '../files/atomic-write.ts';
import { stillHolds, unchangedDirectoryFile } from '../files/precondition.ts';

const args = argsOf(() => ({
  name: str.describe('The kernel module.'),
  state: choice('present', 'absent').default('present').describe('Whether the module should be loaded.'),
  params: str.default('').describe('Module parameters, as `name=value …`. `persistent` also saves them.'),
  persistent: choice('disabled', 'absent', 'present')
    .default('disabled')
    .describe(
      'Whether systemd loads the module at boot, through /etc/modules-load.d and /etc/modprobe.d. `disabled` changes neither directory.',
    ),
}));
type Args = z.output<typeof args>;
interface Seen {
  readonly loaded: boolean;
  readonly modules: readonly DirectoryFile[] | undefined;
  readonly options: readonly DirectoryFile[] | undefined;
}

const DIRECTORIES = { modules: '/etc/modules-load.d', options: '/etc/modprobe.d' } as const;
const escaped = (name: string): string => name.replace(/[.*+?^$()[\]{}|\\]/g, '\\$&');

/** A file that is to hold another text. */
interface Rewrite {
  readonly path: string;
  readonly old?: DirectoryFile | undefined;
  readonly after: string;
}

const commented = (files: readonly DirectoryFile[], line: RegExp): readonly Rewrite[] =>
  files.map(old => ({ path: old.path, old, after: old.text.replace(line, '#$&') })).filter(({ old, after }) => old.text !== after);
/** With one file written anew, whatever becomes of it otherwise. */
const withFile = (rewrites: readonly Rewrite[], files: readonly DirectoryFile[], path: string, after: string): readonly Rewrite[] => [
  ...rewrites.filter(rewrite => rewrite.path !== path),
  { path, old: files.find(file => file.path === path), after },
];

/** What the files that systemd and modprobe read are to hold: community.general's modprobe.py. */
const rewrites = ({ name, params, persistent }: Args, { modules = [], options = [] }: Seen): readonly Rewrite[] => {
  if (persistent === 'disabled') return [];
  const loads = new RegExp(`^ *${escaped(name)} *(?:[#;].*)?$`, 'gm');
  const sets = new RegExp(`^options ${escaped(name)} (\\w+=\\S+) *(?:[#;].*)?$`, 'gm');
  const silenced = commented(options, sets);
  if (persistent === 'absent') return [...commented(modules, loads), ...silenced];
  const kept = new Set(options.flatMap(({ text }) => [...text.matchAll(sets)].map(([, param = '']) => param)));
  const wanted = params.split(/\s+/).filter(Boolean);
  const same = kept.size === new Set(wanted).size && wanted.every(param => kept.has(param));
  const lines = wanted.map(param => `options ${name} ${param}`).join('\n');
  return [
    ...(modules.some(({ text }) => text.search(loads) >= 0)
      ? []
      : withFile([], modules, `${DIRECTORIES.modules}/${name}.conf`, `${name}\n`)),
    ...(same ? [] : withFile(silenced, options, `${DIRECTORIES.options}/${name}.conf`, `${lines}\n`)),
  ];
};

/** The name given to modprobe may be an alias: a module counts as loaded only if it is there afterwards. */
const load = ({ name, params }: Args): Step => ({
  script: sh`${raw(IS_LOADED_FUNCTION)}
modprobe -- ${name} ${shlexSplit(params)} || exit
loaded ${name}`,
  writes: [],
});

interface Plan {
  /** The module itself is to be loaded or unloaded. */
  readonly moves: boolean;
  readonly rewrites: readonly Rewrite[];
  readonly changes: readonly Change[];
}

/** community.general.modprobe: kernel modules, now and when the host boots. */
export const modprobe = defineModule<Seen, Plan>()({
  name: 'modprobe',
  collections: ['community.general'],
  summary: 'Load and unload kernel modules.',
  reach: 'host',
  args,
  observe: ({ name, persistent }) => ({
    loaded: { kind: loaded, subject: name },
    modules: persistent === 'disabled' ? undefined : { kind: directoryFiles, subject: DIRECTORIES.modules },
    options: persistent === 'disabled' ? undefined : { kind: directoryFiles, subject: DIRECTORIES.options },
  }),

  analyze(wanted, seen) {
    const before = seen.loaded ? 'present' : 'absent';
    const moves = before !== wanted.state;
    const files = rewrites(wanted, seen);
    return {
      moves,
      rewrites: files,
      changes: [
        ...(moves ? [{ key: 'state', before, after: wanted.state }] : []),
        ...files.map(({ path, old, after }) => ({ path, key: 'content', before: old?.text ?? null, after })),
      ],
    };
  },

  act(wanted, _seen, { moves, rewrites: files }) {
    const move = wanted.state === 'present' ? load(wanted) : { script: sh`modprobe -r -- ${wanted.name}`, writes: [] };
    return [
      ...(moves ? [move] : []),
      ...files.map(({ path, old, after }) =>
        writeTextFile(path, after, old ? unchangedDirectoryFile(old) : stillHolds(path, undefined), old?.node),
      ),
    ];
  },

  result({ name, params, state }, _seen, { moves, changes }, outputs) {
    const failed = state === 'present' && moves && outputs?.[0]?.stdout.toString().trim() === '0';
    return { name, params, state, changed: changes.length > (failed ? 1 : 0) };
  },
});

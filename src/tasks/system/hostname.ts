import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Changes, Fields, Step } from '../../model/module.ts';
import { NAME_FILES, type NameFile, NAMES_SCRIPT, type Names, hostNames, parseNames } from '../../hosts/probes/hostname.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { argsOf, choice, optional, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { writeTextFile } from '../files/atomic-write.ts';
import { type Precondition, printsDigest, unchangedNode } from '../files/precondition.ts';

const args = argsOf(() => ({
  name: str.describe('The hostname.'),
  use: optional(choice('alpine', 'debian', 'openrc', 'redhat', 'sles', 'systemd')).describe(
    "Strategy for setting the hostname. Unset: systemd if it is running, otherwise the distribution's method.",
  ),
}));
type Args = z.output<typeof args>;
interface Seen {
  readonly names: Names;
  /** Of NAME_FILES, in order. */
  readonly files: readonly Stat[];
}

/** A way to keep a name. Without `move` the kernel's name stays until the next boot, and is not looked at. */
interface NameKeeper {
  readonly file: NameFile;
  readonly pattern: RegExp;
  readonly text: (name: string, old: string) => string;
  readonly move?: (name: string) => string;
}
const plain = { pattern: /^\s*(.*?)\s*$/s, text: (name: string) => `${name}\n` };
/** One assignment in a file of assignments. */
const assigned = (variable: string, quotes: string) => ({
  pattern: new RegExp(`^\\s*${variable}=["']?([^"'\\n]*)`, 'im'),
  text: (name: string, old: string): string => {
    const line = `${variable}=${quotes}${name}${quotes}`;
    const found = new RegExp(`^\\s*${variable}=.*$`, 'im');
    if (found.test(old)) return `${old.replace(found, () => line)}\n`;
    return `${old}${old === '' ? '' : '\n'}${line}\n`;
  },
});
const systemd: NameKeeper = {
  ...plain,
  file: '/etc/hostname',
  // The first line that is no comment, as hostname(5) has it.
  pattern: /^(?!\s*(?:#|$))\s*(.*?)\s*$/m,
  move: name => sh`hostnamectl --transient set-hostname ${name}`,
};
const debian: NameKeeper = { ...plain, file: '/etc/hostname' };
const KEEPERS: Readonly<Record<string, NameKeeper>> = {
  systemd,
  // Ansible's `use: debian` is systemd's way too.
  debian: systemd,
  alpine: { ...debian, move: () => 'hostname -F /etc/hostname' },
  openrc: { ...assigned('hostname', '"'), file: '/etc/conf.d/hostname' },
  redhat: { ...assigned('HOSTNAME', ''), file: '/etc/sysconfig/network' },
  sles: { ...plain, file: '/etc/HOSTNAME' },
};
/** By os-release(5)'s names, for machines that systemd does not run. */
const BY_SYSTEM: readonly (readonly [system: RegExp, keeper: NameKeeper | undefined])[] = [
  [/^alpine$/, KEEPERS['alpine']],
  [/^gentoo$/, KEEPERS['openrc']],
  [/^(?:rhel|centos|fedora|ol|amzn|altlinux)$/, KEEPERS['redhat']],
  [/^sles$/, KEEPERS['sles']],
  [/^(?:debian|ubuntu|void)$/, debian],
];

const keeperOf = ({ use }: Args, seen: Names): NameKeeper => {
  const keeper = KEEPERS[use ?? (seen.systemd ? 'systemd' : '')] ?? BY_SYSTEM.find(([id]) => seen.system.some(name => id.test(name)))?.[1];
  if (keeper === undefined)
    throw new KplayError('E_STATE', `hostname module cannot be used on platform Linux (${seen.system[0] || 'unknown'})`, {
      hint: 'select a hostname strategy with `use`',
    });
  return keeper;
};
const permanent = ({ file, pattern }: NameKeeper, { files }: Names): string => pattern.exec(files[file])?.[1] ?? '';

/** The probe drops the newlines at the end, and reads a missing file as empty. */
const unchanged = (file: NameFile, at: Stat, { digests }: Names): Precondition =>
  unchangedNode(at, printsDigest(sh`printf %s "$(cat ${file})"`, digests[file]));

interface Plan {
  readonly keeper: NameKeeper;
  readonly changes: Changes;
}

/** ansible.builtin.hostname: the machine's name, now and after the next boot. */
export const hostname = defineModule<Seen, Plan>()({
  name: 'hostname',
  summary: 'Set the hostname.',
  args,
  reach: 'host',
  observe: () => ({ names: { kind: hostNames, subject: '' }, files: NAME_FILES.map(subject => ({ kind: stat, subject })) }),

  analyze(wanted, { names: seen }) {
    const { name: after } = wanted;
    const keeper = keeperOf(wanted, seen);
    const before = permanent(keeper, seen);
    const changes = [
      ...(before === after ? [] : [{ key: 'permanent', before, after }]),
      ...(keeper.move === undefined || seen.current === after ? [] : [{ key: 'current', before: seen.current, after }]),
    ];
    if (changes.length > 0 && keeper === systemd && after.length > 64)
      throw new KplayError('E_STATE', 'name cannot be longer than 64 characters on systemd servers, try a shorter name');
    return { keeper, changes };
  },

  act({ name }, { names: seen, files }, { keeper, changes }): readonly Step[] {
    const has = (key: string): boolean => changes.some(change => change.key === key);
    const file = files[NAME_FILES.indexOf(keeper.file)]!;
    const keep =
      keeper === systemd
        ? { script: sh`hostnamectl --pretty --static set-hostname ${name}` }
        : // A container's is mounted: it can only be written to.
          writeTextFile(
            file.realPath ?? keeper.file,
            keeper.text(name, seen.files[keeper.file]),
            unchanged(keeper.file, file, seen),
            file.target,
            true,
          );
    const move = has('current') ? keeper.move?.(name) : undefined;
    return [
      ...(has('permanent') ? [keep] : []),
      ...(move === undefined ? [] : [{ script: move, writes: [] }]),
      { script: NAMES_SCRIPT, writes: [] },
    ];
  },

  result({ name }, { names: seen }, _plan, outputs): Fields {
    const { fqdn } = parseNames(outputs?.at(-1)?.stdout ?? Buffer.alloc(0)) ?? seen;
    const facts = {
      ansible_hostname: name.split('.')[0] ?? '',
      ansible_nodename: name,
      ansible_fqdn: fqdn,
      ansible_domain: fqdn.split('.').slice(1).join('.'),
    };
    return { name, ansible_facts: facts };
  },
});

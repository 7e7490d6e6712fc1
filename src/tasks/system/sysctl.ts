import type * as z from 'zod';
import type { Changes, Mode, Step } from '../../model/module.ts';
import { appliedAtBoot, parameter } from '../../hosts/probes/kernel.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { argsOf, bool, choice, optional, path, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import {
  editStep,
  latin1Bytes,
  latin1Text,
  type Edit,
  editOnly,
  type EditPlan,
  type EditSeen,
  observeEdit,
  planEdit,
} from '../edit/edit.ts';

const DEFAULT_FILE = '/etc/sysctl.conf';
const NOT_AT_BOOT = `${DEFAULT_FILE} is not read at boot on this host, so the value will not survive a reboot. Set sysctl_file: /etc/sysctl.d/99-NAME.conf`;

const args = argsOf(() => ({
  name: str.describe('Name of the kernel parameter, in dotted form.'),
  value: optional(str).describe('Value of the parameter. Required with state present. Booleans become 1 and 0.'),
  state: choice('present', 'absent').default('present').describe('Whether the parameter should be in the file.'),
  sysctl_file: path.default(DEFAULT_FILE).describe('File to edit.'),
  reload: bool.default(true).describe('Reload the file if the file or the running value differed.'),
  sysctl_set: bool.default(false).describe('Also set the running value.'),
  ignoreerrors: bool.default(false).describe('Ignore unknown parameters.'),
})).superRefine(({ name, value, state }, context) => {
  if (name === '') context.addIssue('name cannot be blank');
  if (state === 'present' && value === undefined) context.addIssue('state is present but all of the following are missing: value');
  if (state === 'present' && value === '') context.addIssue('value cannot be blank');
});
type Args = z.output<typeof args>;
interface Seen extends EditSeen {
  /** The value in the running kernel. */
  readonly live: string | undefined;
  /** Probed for the default file only: a task that names another one has chosen it. */
  readonly isAppliedAtBoot: boolean | undefined;
}

const TRUE = /^(?:y|yes|on|1|true|t)$/i;
const FALSE = /^(?:n|no|off|0|false|f)$/i;
const wanted = ({ value = '' }: Args): string => (TRUE.test(value) ? '1' : FALSE.test(value) ? '0' : value.trim());

/** A line's parameter and value; undefined for comments and all that sets nothing. */
const assignment = (line: string): readonly [name: string, value: string] | undefined => {
  const [, name, value] = /^\s*([^#;=\s][^=]*?|)\s*=(.*)$/.exec(line) ?? [];
  return name === undefined || value === undefined ? undefined : [name, value.trim()];
};

/** If anything changes, the whole file is rewritten as Ansible does: `name=value`, each name once. */
const editing =
  (params: Args): Edit =>
  before => {
    const name = latin1Text(params.name.trim());
    const value = latin1Text(wanted(params));
    const lines = before === undefined || before.length === 0 ? [] : latin1Text(before).replace(/\n$/, '').split('\n');
    const found = lines.map(assignment);
    const present = found.findLast(pair => pair?.[0] === name)?.[1];
    if (params.state === 'absent' ? present === undefined : present === value) return undefined;
    const seen = new Set<string>();
    const fixed = lines.flatMap((line, i): readonly string[] => {
      const [key, old] = found[i] ?? [];
      if (key === undefined) return [line.trim()];
      if (seen.has(key)) return [];
      seen.add(key);
      if (key !== name) return [`${key}=${old}`];
      return params.state === 'absent' ? [] : [`${key}=${value}`];
    });
    const added = params.state === 'present' && !seen.has(name) ? [`${name}=${value}`] : [];
    return { after: latin1Bytes([...fixed, ...added].map(line => `${line}\n`).join('')), msg: '' };
  };

const sameWords = (live: string, value: string): boolean => live.trim().split(/\s+/).join(' ') === value.split(/\s+/).join(' ');
const liveChange = (params: Args, live: string | undefined): Changes =>
  params.state === 'absent' || !(params.reload || params.sysctl_set) || (live !== undefined && sameWords(live, wanted(params)))
    ? []
    : [{ key: params.name.trim(), before: live ?? null, after: wanted(params) }];

interface Plan {
  readonly file: EditPlan;
  /** Of the kernel's present value. */
  readonly live: Changes;
  readonly changes: Changes;
}
const plan = (params: Args, seen: Seen, mode: Mode): Plan => {
  const file = planEdit(editOnly(params.sysctl_file), seen, editing(params), mode);
  const live = liveChange(params, seen.live);
  return { file, live, changes: [...file.changes, ...live] };
};

/** sysctl may exit 0 though the kernel refused the value (Red Hat's bug 1264080; busybox when it loads a file). */
const sysctl = (words: readonly string[], complaint: string): Step => ({
  script: sh`LC_ALL=C; export LC_ALL
said=$(sysctl ${words} 2>&1) && ! printf '%s\n' "$said" | grep -Eq ${REFUSED} || {
printf '%s: %s\n' ${complaint} "$(printf %s "$said" | tr '\n' ' ')" >&2; exit 1; }`,
  writes: [],
});
const REFUSED = '^sysctl: (setting key "[^"]+": (Invalid argument|Read-only file system)$|error )';

/** ansible.posix.sysctl: kernel parameters, in their file and in the kernel. */
export const sysctlModule = defineModule<Seen, Plan>()({
  name: 'sysctl',
  collections: ['ansible.posix'],
  summary: 'Manage kernel parameters.',
  reach: 'host',
  args,
  aliases: { key: 'name', val: 'value' },
  observe: params => ({
    ...observeEdit(editOnly(params.sysctl_file)),
    live: { kind: parameter, subject: params.name.trim() },
    isAppliedAtBoot:
      params.state === 'present' && params.sysctl_file === DEFAULT_FILE ? { kind: appliedAtBoot, subject: DEFAULT_FILE } : undefined,
  }),
  analyze: plan,

  act(params, seen, { file, live }) {
    const { name, ignoreerrors, sysctl_set, reload, sysctl_file } = params;
    const lenient = ignoreerrors ? ['-e'] : [];
    const sets = sysctl_set && live.length > 0;
    return [
      ...(sets ? [sysctl([...lenient, '-w', `${name.trim()}=${wanted(params)}`], `setting ${name.trim()} failed`)] : []),
      ...(file.changes.length > 0 ? [editStep(editOnly(sysctl_file), seen, file)] : []),
      ...(reload ? [sysctl([...lenient, '-p', seen.at.path], 'Failed to reload sysctl')] : []),
    ];
  },

  result: (_params, { isAppliedAtBoot }) => (isAppliedAtBoot === false ? { warnings: [NOT_AT_BOOT] } : {}),
});

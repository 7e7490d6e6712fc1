import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change, Fields, Mode, Step } from '../../model/module.ts';
import { type Mounted, mounted } from '../../hosts/probes/mounts.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { argsOf, bool, choice, optional, path, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { editStep, backupPathOf, type EditArgs, editOnly, type EditPlan, type EditSeen, observeEdit, planEdit } from '../edit/edit.ts';
import { type Entry, withEntry, withoutEntry } from './fstab.ts';
import { writeTextFile } from '../files/atomic-write.ts';
import { stillHolds } from '../files/precondition.ts';

const FSTAB = '/etc/fstab';
const args = argsOf(() => ({
  path: path.describe('The mount point.'),
  state: choice('absent', 'absent_from_fstab', 'mounted', 'present', 'unmounted', 'remounted', 'ephemeral').describe(
    '`mounted`: in fstab and mounted. `present`: in fstab. `ephemeral`: mounted without fstab. `unmounted`: not mounted, with fstab unchanged. `absent`: removed from fstab and unmounted, with the mount point removed. `absent_from_fstab`: only removed from fstab. `remounted` and `ephemeral` always run mount.',
  ),
  src: optional(str).describe(
    'Source to mount: a device, `LABEL=…`, `UUID=…`, an NFS volume, or a directory to bind. Required for mounting.',
  ),
  fstype: optional(str).describe('File system type. Required for mounting.'),
  opts: optional(str).describe('Mount options; unset: defaults.'),
  opts_no_log: bool.default(false).describe('Do not log the mount options.'),
  dump: str.default('0').describe('The dump field of fstab.'),
  passno: str.default('0').describe('The fsck pass number in fstab.'),
  fstab: optional(path).describe('File to use instead of /etc/fstab.'),
  boot: bool.default(true).describe('Mount at boot. If false, `noauto` is added to the options.'),
  backup: bool.default(false).describe('Keep a timestamped backup next to fstab.'),
})).superRefine(({ state, src, fstype }, context) => {
  const missing = [...(src === undefined ? ['src'] : []), ...(fstype === undefined ? ['fstype'] : [])];
  if (['mounted', 'present', 'ephemeral'].includes(state) && missing.length > 0)
    context.addIssue(`state is ${state} but all of the following are missing: ${missing.join(', ')}`);
});
type Args = z.output<typeof args>;
/** Of fstab, and of the mount point. */
interface Seen extends EditSeen {
  readonly point: Stat;
  readonly mounted: Mounted | undefined;
}

const OTHER_SOURCE = `Ephemeral mount point is already mounted with a different source than the specified one. Failing in order to prevent an unwanted unmount or override operation. Try replacing this command with a "state: unmounted" followed by a "state: ephemeral", or use a different destination path.`;
const NO_REMOUNT = `Options were specified with remounted, but the remount command failed. Failing in order to prevent an unexpected mount result. Try replacing this command with a "state: unmounted" followed by a "state: mounted" using the full desired mount options instead.`;

const entryOf = ({ src, fstype, opts = 'defaults', dump, passno, boot }: Args, name: string): Entry => ({
  src,
  name,
  fstype,
  opts: boot ? opts : `${opts},noauto`,
  dump,
  passno,
});
const fstabEdit = ({ fstab = FSTAB, backup }: Args): EditArgs => editOnly(fstab, backup);

/** What becomes of fstab. */
const planFstab = (params: Args, seen: Seen, mode: Mode): EditPlan => {
  const entry = entryOf(params, seen.point.path);
  const sets = params.state === 'mounted' || params.state === 'present';
  const edit = sets ? withEntry : params.state === 'absent' || params.state === 'absent_from_fstab' ? withoutEntry : undefined;
  const old = seen.bytes?.toString() ?? '';
  const after = edit?.(old, entry) ?? old;
  // Options may hold a password.
  return planEdit(fstabEdit(params), seen, () => (after === old ? undefined : { after: Buffer.from(after), msg: '' }), {
    ...mode,
    diff: mode.diff && !params.opts_no_log,
  });
};

type MountAction = 'mount' | 'remount' | 'unmount' | undefined;
/** What is to be done to the mount itself. E_STATE where something else is mounted there. */
const mountActionFor = ({ state, src }: Args, isEdited: boolean, now: Mounted | undefined): MountAction => {
  if (state === 'remounted') return 'remount';
  if (state === 'unmounted' || (state === 'absent' && isEdited)) return now === undefined ? undefined : 'unmount';
  if (state !== 'mounted' && state !== 'ephemeral') return undefined;
  if (now === undefined) return 'mount';
  if (state === 'mounted') return isEdited ? 'remount' : undefined;
  if (now.source !== src && now.device !== src) throw new KplayError('E_STATE', OTHER_SOURCE);
  return 'remount';
};

/** The words after `mount` and its remount option: what is mounted where, or whose fstab tells. */
const mountArguments = (params: Args, { fstype = '', opts, src = '', name }: Entry): readonly string[] => {
  if (params.state === 'ephemeral') return ['-t', fstype, ...(opts === 'defaults' ? [] : ['-o', opts]), src, name];
  return [...(params.fstab === undefined || params.fstab === FSTAB ? [] : ['-T', params.fstab]), name];
};

const FAIL = `fail() { printf '%s: %s\\n' "$1" "$(printf %s "$said" | tr '\\n' ' ')" >&2; exit 1; }`;

const remountScript = (params: Args, entry: Entry): string => {
  const words = mountArguments(params, entry);
  if (params.state === 'remounted' && params.opts !== undefined && params.opts !== 'defaults')
    return sh`said=$(mount -o ${`remount,${params.opts}`} ${words} 2>&1) || fail ${NO_REMOUNT}`;
  return sh`mount -o remount ${words} 2>/dev/null || said=$(umount ${entry.name} 2>&1 && mount ${words} 2>&1)`;
};

/** Makes the mount point; `unmake` takes away what was made, and nothing else. */
const MAKE_POINT = `top=$name
while parent=\${top%/*}; [ -n "$parent" ] && ! [ -e "$parent" ]; do top=$parent; done
unmake() { cd "\${top%/*}/" && rmdir -p -- "\${name#"\${top%/*}/"}" 2>/dev/null; }
said=$(mkdir -p -- "$name" 2>&1) || fail "Error making dir $name"`;

/** Mounts; where that fails fstab gets its old text again, unless another process has changed the `written` one, and directories made on the way go. */
const mountStep = (
  params: Args,
  action: 'mount' | 'remount',
  { at: fstab, bytes: before, point: { path: name, target: there } }: Seen,
  written: Buffer | undefined,
): Step => {
  const entry = { ...entryOf(params, name), ...(params.state === 'ephemeral' && { opts: params.opts ?? 'defaults' }) };
  const makes = there === undefined && params.state !== 'remounted';
  const act = action === 'mount' ? sh`said=$(mount ${mountArguments(params, entry)} 2>&1)` : remountScript(params, entry);
  const old = written && writeTextFile(fstab.realPath ?? fstab.path, before ?? '', stillHolds(fstab.path, written), fstab.target);
  const undo = [...(old ? [`(\n${old.script}\n) >/dev/null`] : []), ...(makes ? ['unmake'] : [])];
  const script = sh`${raw(FAIL)}
name=${name}
${raw(makes ? MAKE_POINT : '')}
{ ${raw(act)}; } || { ${raw([...undo, ''].join('; '))}fail ${`Error ${params.state === 'remounted' ? 'remounting' : 'mounting'} ${name}`}; }`;
  return { ...old, script, writes: makes ? [name] : [] };
};
const unmountStep = (name: string): Step => ({
  script: sh`${raw(FAIL)}
said=$(umount ${name} 2>&1) || fail ${`Error unmounting ${name}`}`,
  writes: [],
});

interface Plan {
  readonly fstab: EditPlan;
  readonly action: MountAction;
  readonly changes: readonly Change[];
}

/** ansible.posix.mount: mounts, and what fstab says of them. */
export const mount = defineModule<Seen, Plan>()({
  name: 'mount',
  collections: ['ansible.posix'],
  summary: 'Manage mounts and fstab.',
  args,
  aliases: { name: 'path' },
  reach: 'host',
  observe: params => ({
    ...observeEdit(fstabEdit(params)),
    point: { kind: stat, subject: params.path },
    mounted: { kind: mounted, subject: params.path },
  }),

  analyze(params, seen, mode) {
    const fstab = planFstab(params, seen, mode);
    const { point, mounted: now } = seen;
    const action = mountActionFor(params, fstab.changes.length > 0, now);
    const before = now === undefined ? null : now.source;
    const after = action === 'unmount' ? null : (params.src ?? before);
    const changes = fstab.changes.map((change): Change => ({ path: params.fstab ?? FSTAB, ...change }));
    return { fstab, action, changes: action === undefined ? changes : [...changes, { path: point.path, key: action, before, after }] };
  },

  act(params, seen, { fstab, action, changes }) {
    const { point } = seen;
    const isEdited = fstab.changes.length > 0;
    return [
      ...(isEdited ? [editStep(fstabEdit(params), seen, fstab)] : []),
      ...(action === 'unmount' ? [unmountStep(point.path)] : []),
      ...(action === 'mount' || action === 'remount' ? [mountStep(params, action, seen, fstab.after)] : []),
      ...(params.state === 'absent' && changes.length > 0 && point.target !== undefined
        ? [{ script: sh`rmdir -- ${point.path}`, writes: [point.path] }]
        : []),
    ];
  },

  result(params, seen, { fstab }, outputs): Fields {
    const { src, fstype, opts, dump, passno } = entryOf(params, seen.point.path);
    const isIgnored = params.boot && opts.split(',').includes('noauto');
    return {
      name: seen.point.path,
      ...(src === undefined ? {} : { src }),
      ...(fstype === undefined ? {} : { fstype }),
      opts: params.opts_no_log && params.opts !== undefined ? 'VALUE_SPECIFIED_IN_NO_LOG_PARAMETER' : opts,
      dump,
      passno,
      fstab: params.fstab ?? FSTAB,
      boot: params.boot ? 'yes' : 'no',
      backup_file: backupPathOf(fstabEdit(params), fstab, outputs) ?? '',
      ...(isIgnored && { warnings: ["Ignore the 'boot' due to 'opts' contains 'noauto'."] }),
    };
  },
});

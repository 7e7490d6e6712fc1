import { posix } from 'node:path';
import type * as z from 'zod';
import { textFromBytes } from '../../model/text/bytes-as-text.ts';
import { KplayError } from '../../model/errors.ts';
import type { Changes, Fields, Mode } from '../../model/module.ts';
import type { ProbeKind } from '../../model/probe.ts';
import { shellPath } from '../../hosts/shell/path.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { expandedGlob } from '../../hosts/shell/expand.ts';
import { trackTempDirectory, TEMP_PREFIX } from '../../hosts/shell/temp-files.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { fnmatch } from '../../ansible/value/text/fnmatch.ts';
import { argsOf, bool, choice, list, listOf, optional, path } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import {
  type AccountIds,
  accountProbes,
  applyAttributes,
  attributeArgs,
  attributeChanges,
  newNode,
  nodeFields,
  pathFields,
  printedNode,
  printNode,
  resolveAttributes,
  type ResolvedAttributes,
} from '../files/attributes.ts';
import { COPY_DEST_ATTRIBUTES } from '../files/atomic-write.ts';

const args = argsOf(() => ({
  path: listOf(path).describe('Files, directories and globs to archive.'),
  dest: optional(path).describe('Path of the archive. Required unless `path` is a single file, which is then compressed next to itself.'),
  format: choice('gz', 'bz2', 'xz', 'tar', 'zip').default('gz').describe('Archive format. All formats except zip are tar archives.'),
  exclude_path: list.default([]).describe('Paths or globs to exclude from `path`.'),
  exclusion_patterns: optional(list).describe('Globs of names to exclude from the archive.'),
  force_archive: bool.default(false).describe('Create an archive even for a single file, instead of only compressing it.'),
  remove: bool.default(false).describe('Remove the source files after archiving.'),
  ...attributeArgs,
}));
type Args = z.output<typeof args>;

/** Something that a path names. */
interface Target {
  readonly path: string;
  readonly type: 'file' | 'directory' | 'missing';
  /** All that is below a directory, as full paths. Those of directories end with a slash. */
  readonly below: readonly string[];
}
interface Targets {
  readonly targets: readonly Target[];
  readonly isGlob: boolean;
}

const isGlob = (text: string): boolean => /[*?]/.test(text);
/** What paths and globs name; the subject is them as JSON. */
const sources: ProbeKind<Targets> = {
  name: 'sources of an archive',
  looksAt: 'host',
  script: subjects => {
    const looks = subjects.map(subject => {
      const words = (JSON.parse(subject) as string[]).map(one =>
        isGlob(one) ? `IFS=; look glob ${expandedGlob(one)}; unset IFS` : `look path ${shellPath(one).text}`,
      );
      return `${words.join('\n')}\nprintf '\\0'`;
    });
    return `look() {
kind=$1; shift
for p do
if [ -d "$p" ]; then printf 'directory\\0%s\\0' "$p"; find "\${p%/}/" ! -path "\${p%/}/" -type d -exec printf '%s/\\0' {} +
find "\${p%/}/" ! -type d -exec printf '%s\\0' {} +; printf '\\0'
elif [ -e "$p" ] || [ -L "$p" ]; then printf 'file\\0%s\\0\\0' "$p"
elif [ $kind = path ]; then printf 'missing\\0%s\\0\\0' "$p"; fi
done
}
${looks.join('\n')}`;
  },
  parse(stdout, subjects) {
    const fields = textFromBytes(stdout).split('\0');
    let at = 0;
    return subjects.map((subject): Targets | Error => {
      const targets: Target[] = [];
      for (; at < fields.length - 1 && fields[at] !== ''; at++) {
        const [type, name = ''] = fields.slice(at, at + 2);
        const end = fields.indexOf('', at + 2);
        targets.push({ type: type as Target['type'], path: name, below: fields.slice(at + 2, end) });
        at = end;
      }
      if (at++ >= fields.length - 1) return new KplayError('E_PROBE', 'cannot list the files to archive');
      return { targets, isGlob: (JSON.parse(subject) as string[]).some(isGlob) };
    });
  },
};

interface Seen extends AccountIds {
  readonly from: Targets;
  readonly without: Targets;
  readonly dest: Stat | undefined;
}
interface Plan {
  readonly targets: readonly Target[];
  readonly root: string;
  readonly dest: string;
  /** Paths in the archive, below the root; unset where a single file is only compressed. */
  readonly names?: readonly string[];
  readonly attributes: ResolvedAttributes;
  /** Attributes that an archive which is there already has not. */
  readonly settled: Changes;
  readonly changes: Changes;
}

/** The deepest directory that holds them all, with a slash at its end; empty for the working directory. */
const rootOf = (paths: readonly string[]): string => {
  const directories = paths.map(one => one.slice(0, one.lastIndexOf('/') + 1).split('/'));
  const [first = []] = directories;
  const differs = first.findIndex((name, i) => directories.some(other => other[i] !== name));
  return first
    .slice(0, differs < 0 ? first.length - 1 : differs)
    .map(name => `${name}/`)
    .join('');
};

const PACK = { gz: 'gzip -c', bz2: 'bzip2 -c', xz: 'xz -c', tar: 'cat', zip: 'cat' } as const;
const UNPACK = { gz: 'gzip -dc', bz2: 'bzip2 -dc', xz: 'xz -dc', tar: 'cat', zip: 'cat' } as const;

/** zip refuses to write an archive without members. */
const ZIP = `if [ $# = 0 ]; then printf 'PK\\005\\006'; head -c 18 /dev/zero; else printf '%s\\n' "$@" | zip -q -X -nw - -@; fi`;
/** Only GNU's takes any number of names. */
const TAR = `case $(tar --version 2>/dev/null) in
*GNU*) { [ $# = 0 ] || printf '%s\\0' "$@"; } | tar -c -f - --no-recursion --null -T - ;;
*) tar -c -f - --no-recursion -- "$@" ;;
esac`;

/** Of the same files it makes the same bytes, so that an archive that has them already stays. */
const script = (params: Args, { dest, root, names, targets, attributes }: Plan): string => {
  const { format, remove } = params;
  // A file that `exclusion_patterns` kept out of the archive stays.
  const removed = targets.filter(one => one.type === 'directory' || names?.includes(one.path.slice(root.length)) !== false);
  const old = raw(UNPACK[format]);
  const program = format === 'zip' ? 'zip' : (PACK[format].split(' ')[0] ?? '');
  const content =
    names === undefined
      ? sh`cat -- ${targets[0]?.path ?? ''}`
      : sh`cd ${root || '.'} && set -- ${names} && ${raw(format === 'zip' ? ZIP : TAR)}`;
  return sh`command -v ${program} >/dev/null || { echo ${`there is no ${program} on the host`} >&2; exit 1; }
dest=${dest} changed=
${raw(trackTempDirectory(posix.dirname(dest)))}
made=$(mktemp -d -- ${posix.dirname(dest)}/${TEMP_PREFIX}XXXXXX) || exit
plain=$made/plain new=$made/new
trap 'rm -rf -- "$made"' EXIT; trap 'exit 143' HUP INT TERM PIPE
(${raw(content)}) >"$plain" || { echo "Error when writing $dest" >&2; exit 1; }
if ! { [ -e "$dest" ] && ${old} <"$dest" 2>/dev/null | cmp -s - "$plain"; }; then
${raw(PACK[format])} <"$plain" >"$new" || { echo "Error when writing $dest: is the disk full?" >&2; exit 1; }
if [ -e "$dest" ]; then ${raw(COPY_DEST_ATTRIBUTES)}; else chmod =rw "$new"; fi
mv -f -- "$new" "$dest" || exit
changed=1
fi
set -e
${raw(applyAttributes(dest, attributes))}
${raw(remove ? sh`rm -rf -- ${removed.map(one => one.path)}` : '')}
printf %s "$changed"
${raw(printNode(dest))}`;
};

const listed = ({ targets }: Targets): string => targets.map(one => one.path).join(', ');

const planned = (params: Args, { from, without, dest: at, ...ids }: Seen, { check }: Mode): Plan => {
  const left = new Set(without.targets.map(one => one.path));
  const all = [...new Map(from.targets.map(one => [one.path, one])).values()]
    .filter(one => !left.has(one.path))
    .toSorted((a, b) => (a.path < b.path ? -1 : 1));
  const [first] = all;
  if (first === undefined)
    throw new KplayError('E_STATE', 'Error, no source paths were found', {
      fields: { path: params.path.join(', '), expanded_paths: listed(from), expanded_exclude_paths: listed(without) },
    });
  const isArchive = params.force_archive || from.isGlob || first.type === 'directory' || all.length > 1;
  if (isArchive && !params.dest)
    throw new KplayError('E_ARGS', 'Error, must specify "dest" when archiving multiple files or trees', {
      fields: { path: params.path.join(', ') },
    });
  const dest = at?.path ?? `${first.path}.${params.format}`;
  if (params.remove && all.some(one => one.type === 'directory' && dest.startsWith(`${one.path.replace(/\/$/, '')}/`)))
    throw new KplayError('E_ARGS', 'Error, created archive can not be contained in source paths when remove=true');
  const root = rootOf(all.map(one => one.path));
  const targets = all.filter(one => one.type !== 'missing');
  const patterns = (params.exclusion_patterns ?? []).map(fnmatch);
  const names = targets
    .flatMap(one => (one.type === 'directory' ? one.below.map(name => name.replace(/\/$/, '')) : [one.path]))
    .filter(name => name !== dest)
    .map(name => name.slice(root.length))
    .filter(name => !patterns.some(pattern => pattern.test(params.format === 'zip' ? root + name : name)));
  const isPacked = isArchive || params.format === 'zip' || params.format === 'tar';
  const node = at?.node;
  const attributes = resolveAttributes(
    params,
    ids,
    node ?? newNode('file', at?.umask ?? 0o022),
    at?.umask ?? 0o022,
    pathFields(dest, node),
  );
  const settled = node === undefined ? [] : attributeChanges(params, attributes, node);
  // In check mode, Ansible takes an existing archive of a single file for current.
  const isCurrent = check && !isArchive && at?.target !== undefined;
  const packed =
    targets.length === 0 || isCurrent ? [] : [{ path: dest, key: 'archive', before: null, after: targets.map(one => one.path) }];
  return { targets: all, root, dest, ...(isPacked && { names: names.toSorted() }), attributes, settled, changes: [...packed, ...settled] };
};

const stateOf = ({ targets, names, dest }: Plan, hasArchive: boolean): string => {
  const missing = targets.filter(one => one.type === 'missing').length;
  if (!hasArchive) return 'absent';
  if (missing === targets.length) return /\.(tar|tar\.(gz|bz2|xz)|tgz|tbz2|zip)$/i.test(dest) ? 'archive' : 'compress';
  if (names === undefined) return 'compress';
  return missing > 0 ? 'incomplete' : 'archive';
};

/** Without `dest`, a single file is compressed next to itself. */
const destOf = ({ dest, path: [first, ...others], format }: Args): string | undefined =>
  dest || (first === undefined || others.length > 0 ? undefined : `${first}.${format}`);
const statOf = (subject: string | undefined) => (subject === undefined ? undefined : { kind: stat, subject });

/** community.general.archive. */
export const archive = defineModule<Seen, Plan>()({
  name: 'archive',
  collections: ['community.general'],
  summary: 'Archive files and directories on the host.',
  args,
  aliases: { exclude: 'exclude_path', attr: 'attributes' },
  reach: 'host',
  observe: params => ({
    from: { kind: sources, subject: JSON.stringify(params.path) },
    without: { kind: sources, subject: JSON.stringify(params.exclude_path) },
    dest: statOf(destOf(params)),
    ...accountProbes({ ...params, dest: destOf(params) }),
  }),
  analyze: planned,
  act: (params, _seen, plan) => [
    {
      script: plan.targets.every(one => one.type === 'missing')
        ? sh`set -e
${raw(applyAttributes(plan.dest, plan.attributes))}
${raw(printNode(plan.dest))}`
        : script(params, plan),
    },
  ],

  result({ format }, { from, without, dest: at }, plan, outputs): Fields {
    const { targets, names, root, dest, settled, changes } = plan;
    const stdout = outputs?.[0]?.stdout;
    const there = targets.filter(one => one.type !== 'missing');
    const packed = names === undefined ? there.map(one => one.path) : names.map(name => root + name);
    // Ansible does not report the directories in a zip archive.
    const unlisted = new Set(format === 'zip' ? there.flatMap(one => one.below) : []);
    return {
      changed: stdout === undefined ? changes.length > 0 : stdout.toString().startsWith('1') || settled.length > 0,
      archived: stdout === undefined || there.length === 0 ? [] : packed.filter(name => !unlisted.has(`${name}/`)),
      dest,
      dest_state: stateOf(plan, there.length === 0 ? at?.target !== undefined : stdout !== undefined),
      arcroot: root,
      missing: targets.filter(one => one.type === 'missing').map(one => one.path),
      expanded_paths: from.targets.map(one => one.path),
      expanded_exclude_paths: without.targets.map(one => one.path),
      ...nodeFields(stdout ? printedNode(stdout) : at?.node),
    };
  },
});

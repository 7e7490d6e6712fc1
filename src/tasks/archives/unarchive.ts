import type * as z from 'zod';
import { attributing, type MemberAttributes } from './member-attributes.ts';
import { textFromBytes } from '../../model/text/bytes-as-text.ts';
import { KplayError } from '../../model/errors.ts';
import type { Controller, Fields } from '../../model/module.ts';
import { differenceSubject, difference } from '../../hosts/probes/tree-difference.ts';
import { literalPath } from '../../hosts/shell/path.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { trackTempDirectory, TEMP_PREFIX, makeTempDirectory } from '../../hosts/shell/temp-files.ts';
import { raw, type Sh, sh } from '../../hosts/shell/sh.ts';
import { argsOf, bool, int, list, optional, path, str } from '../arguments/args.ts';
import {
  accountProbes,
  attributeArgs,
  type AccountIds,
  newNode,
  nodeFields,
  pathFields,
  printNode,
  printedNode,
  resolveAttributes,
} from '../files/attributes.ts';
import { httpScript, parseResponse, plainGet } from '../network/http.ts';
import { definePrepared } from '../arguments/define.ts';
import { writesPathIn } from '../arguments/writes.ts';
import { readSource, type ContentSource } from '../files/content-source.ts';

const args = argsOf(() => ({
  src: str.describe(
    'Archive on the controller, or with `remote_src` a path on the host or a URL. Supports tar with any compression that the host can read, and zip if the host has unzip.',
  ),
  dest: path.describe('Existing directory on the host to extract into.'),
  remote_src: optional(bool).describe('The archive is on the host.'),
  copy: optional(bool).describe('Deprecated inverse of `remote_src`.'),
  creates: optional(path).describe('Skip the task if this path exists on the host.'),
  exclude: list.default([]).describe('Names and globs to exclude.'),
  include: list.default([]).describe('Extract only these names.'),
  extra_opts: list.default([]).describe('Extra options for tar or unzip, one word each: `--strip-components=1`.'),
  keep_newer: bool.default(false).describe('Do not replace files that are newer than those in the archive.'),
  list_files: bool.default(false).describe('Return the names in the archive as `files`.'),
  decrypt: bool.default(true).describe('Decrypt the source if it is encrypted with Ansible Vault.'),
  validate_certs: bool.default(true).describe('Verify the TLS certificate if `src` is an HTTPS URL.'),
  io_buffer_size: optional(int).describe("Has no effect on the result: it is the size of a read buffer in Ansible's module."),
  ...attributeArgs,
})).superRefine(({ src, remote_src, copy, include, exclude }, context) => {
  if (remote_src !== undefined && copy !== undefined) context.addIssue('parameters are mutually exclusive: copy|remote_src');
  if (include.length > 0 && exclude.length > 0) context.addIssue('parameters are mutually exclusive: include|exclude');
  if (src.includes('://') && !isRemote({ remote_src, copy })) context.addIssue('src is a URL, which requires remote_src');
});
type Args = z.output<typeof args>;
interface Ready {
  readonly args: Args;
  /** Unset: the archive is on the host. */
  readonly source?: ContentSource;
  /** Why the archive cannot be read, which does not matter if `creates` exists. */
  readonly error?: KplayError;
}
interface Seen extends AccountIds {
  readonly dest: Stat;
  readonly src: Stat | undefined;
  readonly creates: Stat | undefined;
}

const isRemote = ({ remote_src, copy }: Pick<Args, 'remote_src' | 'copy'>): boolean => remote_src ?? (copy === undefined ? false : !copy);

/** What `tar --diff` says of files that extracting would change: those of ansible-core's TgzArchive. */
const differences = ({ mode }: Args): string =>
  [
    'Mod time differs$',
    '[^ ]: Warning: Cannot stat: No such file or directory$',
    'Invalid owner',
    'Invalid group',
    'Symlink differs$',
    'Contents differ$',
    'Size differs$',
    ...(mode === undefined ? ['Mode differs$'] : []),
  ].join('|');

/** Only root's tar restores owners. */
const ownerDifferences = ({ owner, group }: Args): string =>
  [...(owner === undefined ? ['|Uid differs$'] : []), ...(group === undefined ? ['|Gid differs$'] : [])].join('');

/** The program for the archive, by its first bytes. GNU tar can compare the archive with the files; for others it is unpacked elsewhere and compared there. */
const DETECT = `[ -s "$archive" ] || fail "Invalid archive '$archive', the file is 0 bytes"
case $(head -c 6 "$archive" | od -An -tx1 | tr -d ' \\n') in
  504b*) handler=ZipArchive ;;
  1f8b*) handler=TgzArchive zipped=-z ;;
  425a68*) handler=TarArchive zipped=-j ;;
  fd377a585a00*) handler=TarArchive zipped=-J ;;
  28b52ffd*) handler=TarArchive zipped=--zstd ;;
  *) handler=TarArchive zipped= ;;
esac
kind=tar
case $handler in
  ZipArchive) kind=zip; command -v unzip >/dev/null || lacks "'unzip'" ;;
  *) command -v tar >/dev/null || lacks "'gtar' or 'tar'"
    case $(tar --version 2>/dev/null) in *GNU*) kind=gnu ;; esac ;;
esac`;

/** Removes the unpacked files that `keep_newer` would not extract. */
const DROP_OLDER = `while IFS= read -r name; do
if [ -f "$d/x/$name" ] && [ "$dest/$name" -nt "$d/x/$name" ]; then rm -f -- "$d/x/$name"; fi
done <"$d/names"`;

const PROGRAMS = (params: Args, dest: string): string => {
  const { extra_opts, exclude, include, keep_newer, owner, group } = params;
  const excludes = exclude.map(name => `--exclude=${name.replace(/\/$/, '')}`);
  const options = [...(extra_opts.length > 0 ? ['--show-transformed-names', ...extra_opts] : []), ...excludes];
  const gnu = [
    ...options,
    ...(owner === undefined ? [] : [`--owner=${owner}`]),
    ...(group === undefined ? [] : [`--group=${group}`]),
    ...(keep_newer ? ['--keep-newer-files'] : []),
  ];
  const zip = [...include, ...(exclude.length > 0 ? ['-x', ...exclude] : [])];
  const needsGnu = exclude.length > 0 || keep_newer;
  return sh`blocks() { case $kind in
gnu) tar --list --verbose --numeric-owner $zipped ${options} -f "$archive" ${include} | awk '{ n += 1 + int(($3 + 4095) / 4096) } END { print n }' ;;
*) find "$d/x" -exec stat -c %s {} + | awk '{ n += 1 + int(($1 + 4095) / 4096) } END { print n }' ;;
esac; }
[ $kind != tar ] || ${raw(needsGnu ? "fail 'exclude and keep_newer need GNU tar on the host'" : ':')}
names() { case $kind in
gnu) tar --list $zipped --quoting-style=literal -C "$dest" ${options} -f "$archive" ${include} ;;
*) mkdir "$d/x" && unpack "$d/x" >/dev/null && { members 2>/dev/null || (cd "$d/x" && find . ! -name . | sed 's,^\./,,'); } ;;
esac; }
members() { ${raw(extra_opts.length > 0 ? 'false' : sh`[ $kind = zip ] && LC_ALL=C.UTF-8 unzip -Z1 "$archive" ${zip}`)}; }
unpack() {
case $kind in
gnu) set -- "$(command -v tar)" --extract -C "$1" $zipped ${gnu} -f "$archive" ${include} ;;
tar) set -- "$(command -v tar)" -x $zipped ${extra_opts} -C "$1" -f "$archive" ${include} ;;
zip) set -- "$(command -v unzip)" ${keep_newer ? '-uo' : '-o'} ${extra_opts} "$archive" ${zip} -d "$1" ;;
esac
printf '%s\n' "$@" >"$d/cmd"
if [ $kind = zip ]; then LC_ALL=C.UTF-8 "$@"; else "$@"; fi
}
same() {
if [ $kind = gnu ]; then
owners=; [ "$(id -u)" != 0 ] || owners=${ownerDifferences(params)}
! tar --diff $zipped -C "$dest" ${gnu} -f "$archive" ${include} 2>&1 | grep -Eq ${differences(params)}"$owners"
else
${raw(keep_newer ? DROP_OLDER : '')}
[ "$( (
${raw(difference.script([differenceSubject('$d/x', literalPath(dest), false)]))}
) | tr '\0' '\n')" = / ]
fi
}`;
};

/** On a full disk, unpacking would stop in the middle, with old files lost and new ones cut off. So there must be room for all new files beside the old ones. */
const ROOM = `room() {
room=$(mktemp -- "$dest/${TEMP_PREFIX.text}XXXXXX") || exit
fallocate -l $(($1 * 4096)) "$room" 2>/dev/null || [ "$(df -Pk -- "$dest" | awk 'END { print $4 }')" -ge $(($1 * 4)) ] || full=1
rm -f -- "$room"
[ -z "$full" ] || fail "failed to unpack $archive to $dest: it needs $(($1 * 4)) KiB, and there is no room for them"
}`;

const script = (
  params: Args,
  attributes: MemberAttributes,
  dest: string,
  archive: string | Sh | undefined,
): string => sh`LC_ALL=C; export LC_ALL
fail() { echo "$1" >&2; exit 1; }
reason() { read -r line <"$d/said"; case $line in tar:*) line=$(command -v tar)${raw('${line#tar}')} ;; esac; printf %s "$line"; }
lacks() { fail "Failed to find handler for \"$archive\". Make sure the required command to extract the file is installed. Unable to find required $1 binary in the path."; }
${raw(makeTempDirectory('d', 'large'))}
trap 'rm -rf "$d"' EXIT; trap 'exit 143' HUP INT TERM PIPE
dest=${dest} archive=${archive ?? ''} changed= unpacked= full=
[ -n "$archive" ] || { archive=$d/source; cat >"$archive" || fail "Source failed to transfer"; }
${raw(DETECT)}
${raw(PROGRAMS(params, dest))}
${raw(trackTempDirectory(dest))}
${raw(ROOM)}
cd "$dest" || exit
dest=$PWD
names >"$d/names" 2>"$d/said" || fail "Failed to find handler for \"$archive\". Make sure the required command to extract the file is installed. Unable to list files in the archive: $(reason)"
[ -s "$d/names" ] || fail "found no files in archive $archive"
if ! same; then
room "$(blocks)"
unpack "$dest" >"$d/out" 2>"$d/said" || fail "failed to unpack $archive to $dest: $(cat "$d/out" "$d/said" | tail -n 1)"
changed=1 unpacked=1
fi
${raw(attributing(attributes))}
printf '%s\0%s\0%s\0' "$changed" "$handler" "$dest"
cat "$d/names"
[ -z "$unpacked" ] || for name in cmd out said; do printf '\0'; cat "$d/$name"; done
${raw(printNode(raw('"$dest"')))}`;

/** The host fetches what a URL names, and unpacks it from where it is put. */
const fetchedScript = (params: Args, attributes: MemberAttributes, dest: string): string =>
  httpScript(
    plainGet(params.src, params.validate_certs),
    sh`[ "$status" = 200 ] || { echo "Failure downloading $url, $(cat "$d/e" "$d/h" | head -n 1)" >&2; exit 1; }
fetched=$d/b
(${raw(script(params, attributes, dest, raw('$fetched')))})`,
    'much',
  );
const isUrl = (src: string): boolean => src.includes('://');

/** ansible.builtin.unarchive. */
export const unarchive = definePrepared<Seen, Ready>()({
  name: 'unarchive',
  summary: 'Extract an archive on the host.',
  args,
  aliases: { attr: 'attributes' },
  missingMessage: 'src (or content) and dest are required',
  reach: 'host',
  writes: writesPathIn('dest'),
  // As in Ansible, the content of an archive is only known once it is on the host.
  checkMode: 'skip',

  async prepare(params, controller: Controller): Promise<Ready> {
    if (isRemote(params)) return { args: params };
    try {
      return { args: params, source: await readSource(controller.find(params.src, 'files'), controller, params.decrypt) };
    } catch (error) {
      if (params.creates && error instanceof KplayError) return { args: params, error };
      throw error;
    }
  },
  observe: ({ args: params, source }) => ({
    dest: { kind: stat, subject: params.dest },
    src: source === undefined && !isUrl(params.src) ? { kind: stat, subject: params.src } : undefined,
    creates: params.creates === undefined ? undefined : { kind: stat, subject: params.creates },
    ...accountProbes(params),
  }),

  analyze({ args: params, error }, { dest, src, creates, ...ids }) {
    if (creates?.target !== undefined) return [];
    if (error) throw error;
    if (dest.target?.type !== 'directory') throw new KplayError('E_STATE', `dest '${dest.path}' must be an existing dir`);
    if (src !== undefined && src.target === undefined) throw new KplayError('E_STATE', `Source '${src.path}' does not exist`);
    if (src?.access.read === false) throw new KplayError('E_STATE', `Source '${src.path}' not readable`);
    // Before there are files that nobody can be given.
    resolveAttributes({ owner: params.owner, group: params.group }, ids, dest.target, dest.umask, pathFields(dest.path, dest.target));
    return [{ path: dest.path, key: 'archive', before: null, after: params.src }];
  },

  act({ args: params, source }, { dest, src, uid, gid }) {
    const { owner, group, seuser, serole, setype, selevel, attributes } = params;
    const wanted = { owner, group, seuser, serole, setype, selevel, attributes };
    const members = { ...resolveAttributes(wanted, { uid, gid }, newNode('file', 0), 0, {}), mode: params.mode };
    if (source === undefined && src === undefined) return [{ script: fetchedScript(params, members, dest.path) }];
    return [{ script: script(params, members, dest.path, src?.path), ...(source !== undefined && { stdin: source.input }) }];
  },

  result({ args: params, source }, { dest, src, creates }, _changes, outputs): Fields {
    if (creates?.target !== undefined) return { changed: false, skipped: true, msg: `skipped, since ${params.creates} exists` };
    const printed = outputs?.[0]?.stdout;
    const stdout = printed && (source === undefined && src === undefined ? parseResponse(printed).saved : printed);
    if (stdout === undefined)
      return { changed: false, skipped: true, msg: 'remote module (unarchive) does not support check mode when using gtar' };
    const [changed = '', handler = '', directory = '', names = '', cmd = '', out = '', err] = textFromBytes(stdout).split('\0');
    const resolved = `Relative destination path '${dest.path}' was resolved to absolute path '${directory}'.`;
    return {
      changed: changed === '1',
      dest: dest.path,
      src: src?.path ?? params.src,
      handler,
      ...(err !== undefined && { extract_results: { cmd: cmd.split('\n').slice(0, -1), rc: 0, out, err } }),
      ...(!dest.path.startsWith('/') && { warnings: [resolved] }),
      ...(params.list_files && {
        files: names
          .split('\n')
          .filter(Boolean)
          .map(name => name.replace(/^\//, '')),
      }),
      ...nodeFields(printedNode(stdout)),
    };
  },
});

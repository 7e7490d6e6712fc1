import { isUtf8 } from 'node:buffer';
import { createHash, randomBytes } from 'node:crypto';
import { posix } from 'node:path';
import { expandedWord } from '../../hosts/shell/expand.ts';
import { bytesFromText, textFromBytes } from '../../model/text/bytes-as-text.ts';
import { KplayError } from '../../model/errors.ts';
import type { Fields, Input, Output, Step } from '../../model/module.ts';
import type { Node } from '../../hosts/probes/stat.ts';
import { trackTempDirectory, TEMP_PREFIX } from '../../hosts/shell/temp-files.ts';
import { EXEC_IN_SESSION } from '../../hosts/shell/session.ts';
import { quote, raw, type Sh, sh } from '../../hosts/shell/sh.ts';
import { statCommand, printNode, type ResolvedAttributes, applyAttributes } from './attributes.ts';
import { PartialUpload } from './partial-upload.ts';
import { lockDirectoryOf, type Precondition, requireUnchanged } from './precondition.ts';
import { outputFields } from '../program.ts';
import { shlexSplit } from '../../ansible/value/text/shlex.ts';

/** A regular file that replaces whatever is at `path`. */
export interface AtomicWrite {
  /** Already expanded. A symlink there is replaced, not followed. */
  readonly path: string;
  /** Content from the controller, or a file of the host. */
  readonly from: Input | { readonly path: string };
  readonly sizeBytes: number;
  readonly sha256: string;
  /** An old file whose owner, permissions, ACLs and extended attributes stay. */
  readonly oldFile?: Node | undefined;
  /** Checked just before the rename. Undefined only where the write does not depend on what was at `path`. */
  readonly precondition: Precondition | undefined;
  readonly attributes: ResolvedAttributes;
  /** Permissions if neither `oldFile` nor `attributes` has them. */
  readonly bits: number;
  readonly backup?: boolean;
  /** The backup is named after this path instead: a symlink to the file. */
  readonly backupOf?: string;
  /** A command with `%s` for the new file's path. If it fails, the old file stays. */
  readonly validate?: string | undefined;
  /** Further fields of the result when `validate` fails, beside the command's output. */
  readonly errorFields?: Fields;
  /** Prints the output of `validate` after the backup's path, for `validationIn`. */
  readonly printsValidation?: boolean;
  readonly unsafeWrites?: boolean;
  /** Continues an earlier upload, and keeps what has arrived if this one breaks off. */
  readonly partial?: PartialUpload;
  /** Ends the output with what `printNode` prints. */
  readonly printsNode?: boolean;
}

/**
 * Replaces a file in one rename. If the content does not arrive completely (full disk, broken connection), the old file stays. At no time can anybody read
 * the new file who may not read it in the end. It is written through the descriptor that created it, so that the directory's owner cannot swap it before.
 * Prints the backup's path.
 */
export const atomicWrite = (file: AtomicWrite): Step => {
  const { from, oldFile, attributes, path } = file;
  const bits = modeOf(file);
  const staging = stagingOf(file, bits);
  const made = file.partial ? undefined : creationMode(file, bits, staging);
  // A private file's permissions were checked while it was empty. With `unsafeWrites`, the content may go into the old file, which keeps its own.
  const isCertain = made === undefined || (staging === 'private' && file.unsafeWrites !== true);
  const toSet = made !== undefined || keepsAllAttributes(file, bits) ? undefined : bits;
  const short = inlineText(from);
  const folder = file.unsafeWrites === true ? raw('"$at"') : posix.dirname(path);
  const script = sh`set -e
umask ${made === undefined ? '077' : (0o666 & ~made).toString(8).padStart(3, '0')}
backup= made=
dest=${path}
${raw(file.unsafeWrites === true ? sh`at=${posix.dirname(path)}; [ -w "$at" ] || at=/tmp` : '')}
trap '[ ! -e "$made" ] || rm -rf -- "$made"' EXIT
trap 'exit 143' HUP INT TERM PIPE
${raw(trackTempDirectory(posix.dirname(path)))}
${raw(file.partial ? file.partial.openScript(stagePrivate(folder, path)) : STAGING[staging](folder, path, made))}
${raw(short === undefined ? copyContent(file) : sh`printf '%s' ${short} >&3 || ${raw(WRITE_FAILED)}`)}
exec 3>&-
${raw(short === undefined ? verifyContent(file) : '')}
${raw(oldFile ? copyAttributes(oldFile) : '')}
${raw(applyAttributes(raw('"$new"'), { ...attributes, bits: toSet, context: undefined, flags: undefined }))}
${raw(file.validate ? validationScript(file.validate, file.errorFields ?? {}) : '')}
${raw('path' in from ? sh`touch -r ${from.path} -- "$new"` : '')}
${raw(file.precondition ? lockDirectoryOf(path) : '')}
${raw(file.backup === true ? backupScript(file) : '')}
${raw(file.precondition ? requireUnchanged(file.precondition, file.backup === true ? 'rm -f -- "$backup"' : undefined) : '')}
${raw(file.unsafeWrites === true ? OVERWRITE : 'mv -f -- "$new" "$dest"')}
${raw(oldFile ? '' : restoreContexts(raw('"$dest"')))}
${raw(applyAttributes(raw('"$dest"'), { context: attributes.context, flags: attributes.flags }))}
printf '%s' "$backup"
${raw(file.validate && file.printsValidation ? PRINT_VALIDATION : '')}
${raw(isCertain ? (file.printsNode === true ? printNode(path) : '') : settleNewFile(path, made, file.printsNode === true))}`;
  return {
    script,
    // The backup's name is only known on the host.
    ...(file.backup !== true && { writes: [path] }),
    ...(short === undefined && !('path' in from) && { stdin: from }),
    ...(file.validate && { explain: validationError(file.errorFields) }),
  };
};

/** Like `atomicWrite`, but a large file from the controller is resumed after a broken connection: that takes a step before. */
export const resumableWrite = (file: AtomicWrite): readonly Step[] => {
  const { from, path, sha256, sizeBytes } = file;
  if (!('open' in from) || stagingOf(file, modeOf(file)) === 'folder') return [atomicWrite(file)];
  const partial = new PartialUpload(path, sha256, sizeBytes);
  return [
    { script: partial.resumeScript(), writes: [] },
    { ...atomicWrite({ ...file, partial }), stdin: before => partial.remainingInput(from, before) },
  ];
};

const modeOf = ({ attributes, oldFile, bits }: AtomicWrite): number => attributes.bits ?? oldFile?.bits ?? bits;

/** Whether copying the old file's attributes is enough. If cp cannot set the old owner, it drops setuid and setgid bits without an error. */
const keepsAllAttributes = ({ oldFile, attributes }: AtomicWrite, bits: number): boolean =>
  oldFile?.bits === bits && (bits & 0o7000) === 0 && attributes.uid === undefined && attributes.gid === undefined;

/** How the new file is created before it is renamed. */
const stagingOf = (file: AtomicWrite, bits: number): keyof typeof STAGING => {
  const { validate, oldFile, attributes } = file;
  // The command may depend on the file's extension, and its output needs a place, too.
  if (validate) return 'folder';
  // Everybody may read the file in the end, and its owner does not change.
  if ((bits & 0o004) !== 0 && attributes.uid === undefined && attributes.gid === undefined) return 'readable';
  // While attributes are copied from the old file and then changed, more people could have access than in the end.
  return oldFile && !keepsAllAttributes(file, bits) ? 'folder' : 'private';
};

/** The permissions to create the file with, if these can be the final ones. A default ACL of the directory may still change them. */
const creationMode = ({ oldFile, attributes }: AtomicWrite, bits: number, staging: keyof typeof STAGING): number | undefined => {
  // A new file cannot be executable, and what has arrived is read again.
  if (oldFile !== undefined || staging === 'folder' || (bits & ~0o266) !== 0o400) return undefined;
  // Until owner and group are set, other people would have their permissions.
  return bits === PRIVATE || (attributes.uid === undefined && attributes.gid === undefined) ? bits : undefined;
};
const PRIVATE = 0o600;

/** In the file's directory, or with `unsafeWrites` elsewhere where nothing can be made there; under a random name, for which no program must run. */
const stageReadable = (folder: string | Sh): string => sh`new=${folder}/${TEMP_PREFIX}${randomBytes(12).toString('hex')}
made=$new
set -C; exec 3>"$new"; set +C`;
/** In a new directory that only its owner can enter. */
const stageInDirectory = (folder: string | Sh, path: string): string => sh`made=$(mktemp -d -- ${folder}/${TEMP_PREFIX}XXXXXX)
dir=$made new=$made/new${posix.extname(path)}
set -C; exec 3>"$new"; set +C`;
/** With these permissions from the start. If a default ACL or a file system without permissions gives it others, a private directory is used instead. */
const stagePrivate = (folder: string | Sh, path: string, bits = PRIVATE): string => sh`${raw(stageReadable(folder))}
if [ "$(stat -Lc %a /proc/self/fd/3 2>/dev/null)" != ${bits.toString(8)} ]; then
exec 3>&-
rm -f -- "$new"
umask 077
${raw(stageInDirectory(folder, path))}
${raw(applyAttributes(raw('"$new"'), { bits }))}
fi`;
const STAGING = { readable: stageReadable, private: stagePrivate, folder: stageInDirectory };

/** Sets the permissions if a default ACL of the directory has changed them (until then that ACL applies). Names and times make stat(1) a third slower. */
const settleNewFile = (path: string, bits: number, printsNode: boolean): string => {
  const look = raw(printsNode ? statCommand(path) : sh`stat -c '%f ' -- ${path}`);
  return sh`about=$(${look})
case $about in
${(0o100000 | bits).toString(16)}\ *) ;;
*) ${raw(applyAttributes(path, { bits }))}; about=$(${look}) ;;
esac
${raw(printsNode ? String.raw`printf '\0%s\n' "$about"` : '')}`;
};

/**
 * Short text is part of the script, and the shell writes it: a script runs only once it has arrived completely, so that nothing can be missing. An error that
 * the file system reports only at close(2) goes unnoticed.
 */
const MAX_INLINE_BYTES = 16 * 1024;
const inlineText = (from: AtomicWrite['from']): string | undefined => {
  if (!(from instanceof Uint8Array) || from.byteLength > MAX_INLINE_BYTES) return undefined;
  return isUtf8(from) && !from.includes(0) ? Buffer.from(from).toString() : undefined;
};
/** Not every shell prints an error when it cannot write. */
const WRITE_FAILED = '{ echo "cannot write $dest: is the disk full?" >&2; exit 1; }';

const copyContent = ({ from }: AtomicWrite): string => `${'path' in from ? sh`cat -- ${from.path}` : 'cat'} >&3`;

/** openssl uses the processor's SHA-256 instructions, which few hosts' sha256sum does: five times as fast, but 3 ms slower to start. */
const checksumCommand = (sizeBytes: number): string =>
  `${sizeBytes > 1 << 20 ? 'openssl dgst -sha256 -r <"$new" 2>/dev/null || ' : ''}sha256sum <"$new"`;
const verifyContent = ({ sha256, sizeBytes, partial }: AtomicWrite): string => sh`case $(${raw(checksumCommand(sizeBytes))}) in
${sha256}\ *) ;;
*) arrived=$(wc -c <"$new")
${raw(partial ? partial.keepScript() : '')}
echo "Transfer failed: $arrived bytes of ${raw(String(sizeBytes))} arrived for $dest" >&2
exit 1 ;;
esac`;

/** Best effort: busybox' cp has neither option, and SELinux may be off. */
const COPY_ATTRIBUTES = 'cp --attributes-only --preserve=mode,ownership,xattr -- "$dest" "$new" 2>/dev/null';
/** Copies the attributes of `$dest` to `$new`, where the controller does not know them. */
export const COPY_DEST_ATTRIBUTES = `${COPY_ATTRIBUTES} || {
chown -- "$(stat -Lc %u:%g -- "$dest")" "$new" 2>/dev/null || :
chmod -- "$(stat -Lc %a -- "$dest")" "$new"
}`;
const copyAttributes = ({ uid, gid, bits }: Node): string => `${COPY_ATTRIBUTES} || {
{ ${applyAttributes(raw('"$new"'), { uid, gid })}; } 2>/dev/null || :
${applyAttributes(raw('"$new"'), { bits })}
}
if [ -e /sys/fs/selinux/enforce ]; then chcon --reference="$dest" -- "$new" 2>/dev/null || :; fi`;
/** Writes into `$dest` itself if it cannot be replaced. The old text is saved first, and restored if the new one does not fit on the disk. */
const OVERWRITE = `mv -f -- "$new" "$dest" 2>/dev/null || {
cp -- "$dest" "$new.old" || { rm -f -- "$new.old"; exit 1; }
cat -- "$new" >"$dest" || { cat -- "$new.old" >"$dest"; rm -f -- "$new.old"; exit 1; }
rm -f -- "$new.old"
}`;
const restoreContexts = (paths: Sh): string => sh`if [ -e /sys/fs/selinux/enforce ]; then restorecon -- ${paths} 2>/dev/null || :; fi`;
/** Copies `$dest` to `$backup`, named as Ansible does, by process and time. `$$` would be the same for two tasks in one second. */
const backupAs = (name: string): string => `{ read -r pid rest </proc/self/stat; } 2>/dev/null || pid=$$
backup=${name}.$pid.$(date +%Y-%m-%d@%H:%M:%S~)
cp -p -- "$dest" "$backup" || { rm -f -- "$backup"; exit 1; }`;
export const BACKUP = backupAs('$dest');

/** A file that was removed meanwhile is a conflict, not a failed backup. */
const backupScript = ({ precondition, backupOf }: AtomicWrite): string =>
  `${precondition ? requireUnchanged(precondition) : ''}\n${backupOf === undefined ? BACKUP : backupAs(quote(backupOf))}`;

const validationScript = (command: string, fields: Fields): string => {
  if (!command.includes('%s')) throw new KplayError('E_ARGS', `validate must contain %s: ${command}`, { fields });
  const words = shlexSplit(command).map(word =>
    word
      .split('%s')
      .map(part => expandedWord(part.replaceAll('%%', '%')))
      .join('"$1"'),
  );
  // Like Ansible, it expands the host's environment variables, which this script's own are not.
  return `(set -- "$new"; unset new dir dest made backup at; ${EXEC_IN_SESSION} ${words.join(' ')}) >"$dir/out" 2>"$dir/err" </dev/null || {
  rc=$?
  echo "invalid $rc $(wc -c <"$dir/out")"
  cat "$dir/out" "$dir/err"
  echo "failed to validate (exit status $rc)" >&2
  cat "$dir/out" "$dir/err" >&2
  exit 1
}`;
};

/** The error for a file that was not replaced because `validate` failed, with the command's output. */
const validationError =
  (fields: Fields | undefined) =>
  ({ stdout, stderr }: Output): KplayError | undefined => {
    const end = stdout.indexOf('\n') + 1;
    const [, rc, sizeBytes] = /^invalid (\d+) +(\d+)$/.exec(stdout.subarray(0, end - 1).toString()) ?? [];
    if (rc === undefined) return undefined;
    const rest = end + Number(sizeBytes);
    const [out, err] = [stdout.subarray(end, rest).toString(), stdout.subarray(rest).toString()];
    const detail = stderr.toString().trim();
    if (fields === undefined) return new KplayError('E_ACT', `failed to validate: rc:${rc} error:${err}`, { detail });
    return new KplayError('E_ACT', 'failed to validate', {
      detail,
      fields: { exit_status: Number(rc), ...outputFields(out, err), ...fields },
    });
  };

/** Replaces a text file in one rename. Without an old file, the new one is readable for everybody. */
export const writeTextFile = (
  path: string,
  text: string | Uint8Array,
  precondition: Precondition,
  oldFile?: Node,
  unsafeWrites = false,
): Step => {
  const from = typeof text === 'string' ? bytesFromText(text) : Buffer.from(text);
  const sha256 = createHash('sha256').update(from).digest('hex');
  return atomicWrite({ path, from, sizeBytes: from.length, sha256, precondition, oldFile, attributes: {}, bits: 0o644, unsafeWrites });
};

const PRINT_VALIDATION = String.raw`printf '\0'; tr -d '\000' <"$dir/out"; printf '\0'; tr -d '\000' <"$dir/err"`;
/** What a successful `validate` printed. */
export const validationIn = (output: Buffer): Fields => {
  const [, stdout = '', stderr = ''] = textFromBytes(output).split('\0');
  return { rc: 0, stdout, stderr };
};

/** The path of the backup in the output of `atomicWrite`; undefined if there was none. */
export const backupPathIn = (stdout: Buffer): string | undefined => textFromBytes(stdout).split('\0')[0] || undefined;

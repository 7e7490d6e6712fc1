import { shellPath } from '../../hosts/shell/path.ts';
import { type Node, NODE_FORMAT, parseNode } from '../../hosts/probes/stat.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { applyAttributes } from '../files/attributes.ts';
import { nameInDirectory, replaceWithBody } from './download.ts';
import { splitFields } from './http.ts';
import type { UriArgs } from './uri-args.ts';

/** Where the host has saved a response's body. */
export interface SavedBody {
  /** The path that was written. If `dest` is a directory, the file gets its name from the server or the URL. Unset without `dest`. */
  readonly path?: string;
  /** Whether the body was written to `path`. */
  readonly isWritten: boolean;
  /** What is at `path` now. */
  readonly node?: Node;
  readonly body: Buffer;
}

/**
 * Writes a success to `dest`. Prints three fields that end in NUL: where to, something if it was written, what stat(1) says of it; then the
 * body where it may be wanted.
 */
export const saveBodyScript = (params: UriArgs): string => {
  const { dest, status_code, mode, owner, group, attributes, return_content } = params;
  if (dest === undefined) return `printf '\\0\\0\\0'; cat "$d/b"`;
  const octal = typeof mode === 'number' ? mode.toString(8) : mode === undefined ? '' : String(mode);
  const owns =
    owner === undefined && group === undefined ? '' : sh`chown -- ${`${owner ?? ''}${group === undefined ? '' : `:${group}`}`} "$new"`;
  const context = Object.entries({ '-u': params.seuser, '-r': params.serole, '-t': params.setype, '-l': params.selevel });
  const lasting = applyAttributes(raw('"$dest"'), {
    ...(context.some(([, part]) => part !== undefined) && {
      context: context.flatMap(([option, part]) => (part === undefined ? [] : [option, part])),
    }),
    ...(attributes !== undefined && attributes !== '' && { flags: /^[-+=]/.test(attributes) ? attributes : `=${attributes}` }),
  });
  return sh`dest=${raw(shellPath(dest).text)}
${raw(nameInDirectory('uri'))}
written= wanted=1
case ${` ${status_code.filter(code => code !== 304).join(' ')} `} in
  *" $status "*)
    ${raw(replaceWithBody([owns, octal === '' ? '' : sh`chmod -- ${octal} "$new"`].join('\n')))}
    ${raw(lasting || ':')}
    written=1
    ${raw(return_content ? ':' : `case $status in 2*) grep -qi '^content-type:.*json' "$d/h" || wanted= ;; esac`)} ;;
esac
printf '%s\0%s\0%s\0' "$dest" "$written" "$([ ! -e "$dest" ] || stat -c ${NODE_FORMAT} -- "$dest")"
[ -z "$wanted" ] || cat "$d/b"`;
};

export const parseSavedBody = (printed: Buffer): SavedBody => {
  const { fields, rest } = splitFields(printed, 3);
  const [path = '', written = '', line = ''] = fields;
  const node = parseNode(line);
  return { ...(path !== '' && { path }), isWritten: written !== '', ...(node && { node }), body: rest };
};

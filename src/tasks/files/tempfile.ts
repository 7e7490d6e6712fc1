import { textFromBytes } from '../../model/text/bytes-as-text.ts';
import { KplayError } from '../../model/errors.ts';
import { shellPath } from '../../hosts/shell/path.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { argsOf, choice, optional, path, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { writesNothing } from '../arguments/writes.ts';
import { nodeFields, printedNode, printNode } from './attributes.ts';

const args = argsOf(() => ({
  state: choice('file', 'directory').default('file').describe('Whether to create a file or a directory.'),
  path: optional(path).describe("Parent directory. Unset: the system's temporary directory."),
  prefix: str.default('ansible.').describe('Prefix of the name.'),
  suffix: str.default('').describe('Suffix of the name.'),
}));

/** ansible.builtin.tempfile: a new file or directory, of the task's user alone. */
export const tempfile = defineModule<undefined>()({
  name: 'tempfile',
  summary: 'Create a temporary file or directory.',
  args,
  reach: 'host',
  // Nothing can be using a new name.
  writes: writesNothing,
  checkMode: 'skip',
  observe: () => undefined,
  analyze: ({ state: after }) => [{ key: 'state', before: 'absent', after }],

  // busybox' mktemp knows no suffix, so it only makes up the letters; mkdir and a shell that does not clobber refuse a name that is taken.
  act: ({ state, path: directory, prefix, suffix }) => [
    {
      script: sh`umask 077; set -C
in=${directory === undefined ? raw('"${TMPDIR:-/tmp}"') : shellPath(directory)}
case $in in /*) ;; *) in=$PWD/$in ;; esac
until name=${raw('${in%/}')}/${prefix}$(mktemp -u XXXXXXXX)${suffix}; ${raw(state === 'file' ? '(: >"$name") 2>/dev/null' : 'mkdir -- "$name" 2>/dev/null')}; do
[ -e "$name" ] || [ -L "$name" ] || { printf %s "$name"; exec mkdir -- "$name" </dev/null; }
done
printf %s "$name"
${raw(printNode(raw('"$name"')))}`,
      explain: ({ stdout, stderr }) => noFile(stdout.toString(), stderr.toString()),
    },
  ],

  result: (_given, _seen, _changes, outputs) => {
    if (outputs === undefined) return { msg: 'remote module (tempfile) does not support check mode' };
    const { stdout } = outputs[0]!;
    return { path: textFromBytes(stdout).split('\0', 1)[0]!, ...nodeFields(printedNode(stdout)) };
  },
});

/** In Python's words; mkdir names the reason last. */
const noFile = (path: string, stderr: string): KplayError => {
  const [, reason = ''] = /: ([^:]*)$/.exec(stderr.trim()) ?? [];
  const errno = ERRNO[reason];
  return new KplayError('E_ACT', `${errno === undefined ? '' : `[Errno ${errno}] `}${reason}: '${path}'`, { detail: stderr });
};
const ERRNO: Readonly<Record<string, number>> = {
  'No such file or directory': 2,
  'Permission denied': 13,
  'Not a directory': 20,
  'No space left on device': 28,
  'Read-only file system': 30,
};

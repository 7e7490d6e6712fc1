import { basename } from 'node:path';
import type * as z from 'zod';
import { readFile } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import { glob } from '../../hosts/probes/glob.ts';
import { escapeGlob, expandedWord } from '../../hosts/shell/expand.ts';
import { trackHostTempDirectory, TEMP_PREFIX } from '../../hosts/shell/temp-files.ts';
import { quote } from '../../hosts/shell/sh.ts';
import { argsOf, bool, optional, path, str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { programStep, parseProgramOutput, outputFields } from '../program.ts';
import { readDecrypted } from '../files/content-source.ts';
import { shlexWords } from '../../ansible/value/text/shlex.ts';

const args = argsOf(() => ({
  cmd: optional(str).describe('Path of the script on the controller, and its arguments as shell text.'),
  chdir: optional(path).describe('Absolute path of the working directory on the host.'),
  creates: optional(path).describe('Skip the script if this path exists on the host.'),
  removes: optional(path).describe('Skip the script unless this path exists on the host.'),
  decrypt: bool.default(true).describe('Decrypt the script if it is encrypted with Ansible Vault.'),
  executable: optional(str).describe("Interpreter to use instead of the script's shebang line."),
}));

interface Prepared {
  readonly args: z.output<typeof args>;
  readonly file: string;
  readonly content: Uint8Array;
  /** The arguments as they were written, for the host's shell to split. */
  readonly argumentText: string;
}
interface Seen {
  readonly creates: boolean | undefined;
  readonly removes: boolean | undefined;
}

const skipReason = ({ args: { creates, removes } }: Prepared, seen: Seen): string | undefined => {
  if (seen.creates === true) return `${creates} exists, matching creates option`;
  return seen.removes === false ? `${removes} does not exist, matching removes option` : undefined;
};

/** Puts the script under its own name into a private directory that allows execution, in memory if possible, and removes it when it ends. */
const upload = (file: string): string => `kplay_place() {
  for kplay_at in /dev/shm /run "\${TMPDIR:-/tmp}" /var/tmp "$HOME"; do
    ${trackHostTempDirectory('$kplay_at')}
    kplay_home=$(mktemp -d "$kplay_at/${TEMP_PREFIX.text}XXXXXX") || continue
    kplay_file=$kplay_home/${quote(file)}
    # Run while it is empty: not every shell sees by itself that a file system lets nothing be executed.
    if : >"$kplay_file" && chmod 700 "$kplay_file" && "$kplay_file"; then return 0; fi
    rm -rf "$kplay_home"; kplay_home=
  done
  kplay_refuse 1 'No writable directory on the host for the script'
}
kplay_place 2>/dev/null
cat >"$kplay_file" || kplay_refuse 1 'The script could not be written on the host'
exec </dev/null`;

export const script = definePrepared<Seen, Prepared>()({
  name: 'script',
  summary: 'Run a script from the controller on the host.',
  args,
  freeForm: 'cmd',
  reach: 'world',
  aside: true,
  checkMode: 'skip',

  async prepare(params, controller): Promise<Prepared> {
    const text = params.cmd?.trim() ?? '';
    const [first] = shlexWords(text);
    if (first === undefined) throw new KplayError('E_ARGS', 'one of the following is required: _raw_params, cmd');
    if (params.chdir && !params.chdir.startsWith('/'))
      throw new KplayError('E_ARGS', `chdir ${params.chdir} must be an absolute path for a Unix-aware remote node`);
    const found = controller.find(first.value, 'files');
    return {
      args: params,
      file: basename(found),
      content: params.decrypt ? await readDecrypted(found, controller) : await readFile(found),
      argumentText: text.slice(first.end),
    };
  },

  observe: ({ args: { creates, removes } }) => ({
    creates: creates ? { kind: glob, subject: escapeGlob(creates) } : undefined,
    removes: removes ? { kind: glob, subject: escapeGlob(removes) } : undefined,
  }),

  analyze: (ready, seen) => (skipReason(ready, seen) === undefined ? [{ key: 'script', before: null, after: ready.args.cmd! }] : []),

  act({ args: { chdir, executable }, file, content, argumentText }) {
    const directory = chdir ? `cd ${expandedWord(chdir)} && ` : '';
    const line = `${directory}${executable ? `${executable} ` : ''}"$0"${argumentText}`;
    return [programStep(`${upload(file)}\nset -- /bin/sh -c ${quote(line)} "$kplay_file"`, content)];
  },

  result(ready, seen, _changes, outputs) {
    const why = skipReason(ready, seen);
    if (why !== undefined) return { changed: false, skipped: true, msg: why };
    const [output] = outputs ?? [];
    if (output === undefined) {
      const conditional = ready.args.creates || ready.args.removes;
      return conditional ? { changed: true } : { changed: false, skipped: true, msg: 'Check mode is not supported for this task.' };
    }
    const ran = parseProgramOutput(output);
    if (ran.startError !== undefined) return { changed: false, failed: true, rc: ran.rc, msg: ran.startError };
    return {
      changed: true,
      rc: ran.rc,
      ...outputFields(ran.stdout, ran.stderr),
      ...(ran.rc === 0 ? {} : { failed: true, msg: 'non-zero return code' }),
    };
  },
});

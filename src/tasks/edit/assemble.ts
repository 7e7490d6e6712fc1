import { join } from 'node:path';
import type * as z from 'zod';
import { validationIn } from '../files/atomic-write.ts';
import { bytesFromText, textFromBytes } from '../../model/text/bytes-as-text.ts';
import { readdirSync } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import { fileAt, isFolder } from '../../model/files/file-at.ts';
import type { Controller } from '../../model/module.ts';
import type { ProbeKind } from '../../model/probe.ts';
import { shellPath } from '../../hosts/shell/path.ts';
import { unescape } from '../../ansible/value/literal.ts';
import { pythonRegex } from '../../ansible/value/text/python-regex.ts';
import { argsOf, bool, optional, path, str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { writesPathIn } from '../arguments/writes.ts';
import { nodeFields, printedNode } from '../files/attributes.ts';
import { bytesSource, readSource } from '../files/content-source.ts';
import {
  backupPathOf,
  type Edit,
  editArgs,
  type EditPlan,
  type EditSeen,
  editStep,
  observeEdit,
  planEdit,
  predictEdit,
  replacingLink,
} from './edit.ts';

const { path: _path, ...fileArgs } = editArgs;
const args = argsOf(() => ({
  src: path.describe('Directory of the fragments, on the host.'),
  dest: path.describe('File to create from the fragments, in name order.'),
  remote_src: bool.default(true).describe('If false, `src` is a directory on the controller.'),
  delimiter: optional(str).describe('Line to insert between fragments. Python escapes such as `\\n` are expanded.'),
  regexp: optional(str).describe('Use only fragments whose names match this Python regular expression.'),
  ignore_hidden: bool.default(false).describe('Ignore fragments whose names begin with a dot.'),
  decrypt: bool.default(true).describe('Decrypt fragments on the controller that are encrypted with Ansible Vault.'),
  ...fileArgs,
}));
type Args = z.output<typeof args>;

interface Fragment {
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly isUnreadable?: boolean;
}
interface Ready {
  readonly params: Args & { readonly path: string };
  /** Unset: they are on the host. */
  readonly fragments?: readonly Fragment[];
}
interface Seen extends EditSeen {
  readonly fragments: Found | undefined;
}
interface Found {
  readonly files: readonly Fragment[];
  /** What the directory is instead. */
  readonly wrong?: string;
}

/** The files right in a directory of the host. */
const fragmentsOf: ProbeKind<Found> = {
  name: 'fragments',
  looksAt: 'host',
  script: subjects => `look() {
if ! [ -e "$1" ]; then printf 'does not exist\\0'; return; fi
if ! [ -d "$1" ]; then printf 'is not a directory\\0'; return; fi
if ! [ -r "$1" ]; then printf 'is not readable\\0'; return; fi
printf '\\0'
for f in "$1"/* "$1"/.[!.]* "$1"/..?*; do
if [ -f "$f" ] && ! [ -r "$f" ]; then printf '%s\\0-\\0' "\${f##*/}"
elif [ -f "$f" ]; then printf '%s\\0%s\\0' "\${f##*/}" "$(wc -c <"$f")"; cat -- "$f"; fi
done
printf '\\0'
}
${subjects.map(subject => `look ${shellPath(subject).text}`).join('\n')}`,
  parse(stdout, subjects) {
    let from = 0;
    const field = (): string => {
      const end = stdout.indexOf(0, from);
      const text = textFromBytes(stdout.subarray(from, end < 0 ? from : end));
      from = end < 0 ? stdout.length : end + 1;
      return text;
    };
    return subjects.map((): Found => {
      const wrong = field();
      if (wrong !== '') return { files: [], wrong };
      const files: Fragment[] = [];
      for (let name = field(); name !== ''; name = field()) {
        const size = field();
        const to = size === '-' ? from : Number(size) + from;
        files.push({ name, bytes: Buffer.from(stdout.subarray(from, to)), isUnreadable: size === '-' });
        from = to;
      }
      return { files };
    });
  },
};

const localFragments = async ({ src, decrypt }: Args, controller: Controller): Promise<readonly Fragment[]> => {
  const directory = controller.find(src, 'files');
  if (!isFolder(directory)) throw new KplayError('E_FILE', `Source (${directory}) is not a directory`);
  const names = readdirSync(directory, 'buffer')
    .map(textFromBytes)
    .filter(name => fileAt(join(directory, name))?.isFile() === true);
  const fragments: Fragment[] = [];
  for (const name of names) {
    const { input } = await readSource(join(directory, name), controller, decrypt);
    fragments.push({
      name,
      bytes: input instanceof Uint8Array ? input : Buffer.concat(await Array.fromAsync(input.open(), chunk => Buffer.from(chunk))),
    });
  }
  return fragments;
};

/** A fragment ends with its line. Of fragments on the controller, Ansible ends the delimiter with a line even where it has one. */
const joined = ({ src, delimiter, regexp, ignore_hidden, remote_src }: Args, fragments: readonly Fragment[]): Buffer => {
  const pattern = regexp === undefined ? undefined : pythonRegex(regexp);
  const between = delimiter === undefined || delimiter === '' ? '' : unescape(delimiter);
  const line = between === '' || (remote_src && between.endsWith('\n')) ? between : `${between}\n`;
  const used = fragments
    .filter(({ name }) => pattern?.test(name) !== false && !(ignore_hidden && name.startsWith('.')))
    .toSorted((a, b) => Buffer.compare(bytesFromText(a.name), bytesFromText(b.name)));
  const closed = used.find(({ isUnreadable }) => isUnreadable);
  if (closed) throw new KplayError('E_STATE', `fragment is not readable: ${join(src, closed.name)}`);
  return Buffer.concat(
    used.flatMap(({ bytes }, i) => {
      const before = used[i - 1]?.bytes;
      return before === undefined ? [bytes] : [Buffer.from(before.at(-1) === 0x0a ? line : `\n${line}`), bytes];
    }),
  );
};
const editing =
  ({ params, fragments }: Ready, seen: Seen): Edit =>
  () => ({ after: joined(params, fragments ?? seen.fragments?.files ?? []), msg: '' });

/** Ansible skips it in check mode: the fragments may be made by tasks that are only looked at, too. */
const UNTRIED: EditPlan = { msg: '', isSkipped: false, attributes: {}, changes: [{ key: 'fragments', before: null, after: true }] };

/** ansible.builtin.assemble. */
export const assemble = definePrepared<Seen, Ready, EditPlan>()({
  name: 'assemble',
  summary: 'Assemble a file from the fragments in a directory.',
  reach: 'host',
  writes: writesPathIn('dest'),
  args,
  aliases: { attr: 'attributes' },
  missingMessage: 'src and dest are required',
  checkMode: 'skip',
  prepare: async (params, controller) => {
    const ready = { params: { ...params, path: params.dest } };
    return params.remote_src ? ready : { ...ready, fragments: await localFragments(params, controller) };
  },
  observe: ({ params, fragments }) => ({
    ...observeEdit(params),
    fragments: fragments === undefined ? { kind: fragmentsOf, subject: params.src } : undefined,
  }),
  analyze(ready, seen, mode) {
    if (mode.check) return UNTRIED;
    const wrong = ready.fragments === undefined ? seen.fragments?.wrong : undefined;
    if (wrong !== undefined) throw new KplayError('E_STATE', `Source (${ready.params.src}) ${wrong}`);
    const edit = editing(ready, seen);
    return planEdit(ready.params, replacingLink(seen, edit), edit, mode);
  },
  act: (ready, seen, plan) => [editStep(ready.params, replacingLink(seen, editing(ready, seen)), plan, true)],
  predict: ({ params }, seen, plan) => predictEdit(params, seen, plan),
  result(ready, seen, plan, outputs) {
    const { params } = ready;
    if (plan === UNTRIED) return { changed: false, skipped: true, msg: 'remote module (assemble) does not support check mode' };
    const { sha1, md5 } = bytesSource(joined(params, ready.fragments ?? seen.fragments?.files ?? []));
    const stdout = outputs?.[0]?.stdout;
    const backup = backupPathOf(params, plan, outputs);
    return {
      src: params.src,
      dest: seen.at.path,
      checksum: sha1,
      md5sum: md5,
      msg: 'OK',
      ...(params.remote_src && params.validate && plan.after && stdout && { validation: validationIn(stdout) }),
      ...nodeFields(stdout ? printedNode(stdout) : seen.at.node),
      ...(backup !== undefined && { backup_file: backup }),
    };
  },
});

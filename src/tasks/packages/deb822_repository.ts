import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change, Mode, Plain } from '../../model/module.ts';
import { type Stat, stat } from '../../hosts/probes/stat.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { argsOf, bool, choice, int, list, listOf, mode, optional, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { editStep, type EditArgs, editOnly, type EditPlan, type EditSeen, observeEdit, planEdit } from '../edit/edit.ts';
import { nodeFields, printedNode } from '../files/attributes.ts';
import { httpProbe } from '../network/http-probe.ts';
import type { HttpResponse } from '../network/http-response.ts';
import { plainGet } from '../network/http.ts';

/** Fields of the file, by argument; its order is that of their names. */
const fields = {
  allow_downgrade_to_insecure: optional(bool).describe('Allow a signed repository to become unsigned.'),
  allow_insecure: optional(bool).describe('Allow an unsigned repository.'),
  allow_weak: optional(bool).describe('Allow weak digest algorithms.'),
  architectures: optional(list).describe('Architectures to download indexes for.'),
  by_hash: optional(bool).describe('Download indexes by hash.'),
  check_date: optional(bool).describe('Reject release files dated in the future.'),
  check_valid_until: optional(bool).describe('Reject expired release files.'),
  components: optional(list).describe('Components, such as `main`.'),
  date_max_future: optional(int).describe('Seconds that a release file may be dated in the future.'),
  enabled: optional(bool).describe('Whether the repository is enabled.'),
  inrelease_path: optional(str).describe('Path of InRelease in the repository.'),
  languages: optional(list).describe('Languages of package descriptions.'),
  name: str.describe('Name of the repository, also used for the file name.'),
  pdiffs: optional(bool).describe('Download index diffs (PDiffs).'),
  signed_by: optional(str).describe(
    'Signing key: a URL that the host downloads, a path on the host, a fingerprint, or the key itself as text.',
  ),
  suites: optional(list).describe('Suites, such as `bookworm`.'),
  targets: optional(list).describe('Additional index targets to download.'),
  trusted: optional(bool).describe('Trust the repository even if it is unsigned.'),
  types: listOf(choice('deb', 'deb-src')).default(['deb']).describe('Package types: binary, source, or both.'),
  uris: optional(list).describe('URIs of the repository.'),
};
const args = argsOf(() => ({
  ...fields,
  mode: mode.default('0644').describe("Permissions of the repository's file."),
  state: choice('present', 'absent').default('present').describe("Whether the repository's file should exist."),
}));
type Args = z.output<typeof args>;
interface Seen extends EditSeen {
  readonly keys: readonly Stat[];
  /** What the URL of a key gives, and the files that it may be in. */
  readonly fetched: HttpResponse | undefined;
  readonly keyFiles: readonly EditSeen[];
}

const slugOf = ({ name }: Args): string =>
  name
    .toLowerCase()
    .replace(/[_\s]+/g, '-')
    .replace(/[^a-z0-9-]+/g, '');
const fileOf = (params: Args): string => `/etc/apt/sources.list.d/${slugOf(params)}.sources`;
/** Where Ansible keeps a key that it fetched itself. */
const keysOf = (params: Args): readonly string[] => ['asc', 'gpg'].map(ext => `/etc/apt/keyrings/${slugOf(params)}.${ext}`);

const fieldName = (key: string): string => {
  if (key === 'name') return 'X-Repolib-Name';
  if (key === 'uris') return 'URIs';
  return key.replace(/(^|_)([a-z])/g, (_, start: string, letter: string) => (start === '' ? '' : '-') + letter.toUpperCase());
};
const written = (value: Plain): string => {
  if (typeof value === 'boolean') return ` ${value ? 'yes' : 'no'}`;
  const text = Array.isArray(value) ? value.join(' ') : String(value);
  if (!text.includes('\n')) return ` ${text}`;
  const lines = text.trim().split(/\r?\n/);
  return `\n${lines.map(line => `    ${line.trim() || '.'}`).join('\n')}`;
};
/** sources.list(5), in deb822 style. */
const textOf = (params: Args): string =>
  Object.keys(fields)
    .toSorted()
    .flatMap(key => {
      const value = params[key as keyof typeof fields] as Plain | undefined;
      return value === undefined ? [] : [`${fieldName(key)}:${written(value)}\n`];
    })
    .join('');

const editArgs = (params: Args): EditArgs => ({ ...editOnly(fileOf(params)), mode: params.mode });

const isUrl = (text: string | undefined): text is string => /^(?:https?|file):\/\//.test(text ?? '');
const keyArgs = (path: string): EditArgs => ({ ...editOnly(path), mode: '0644' });
/** The key that a URL gave, in the file that Ansible would keep it in. */
const keyEdit = (params: Args, { fetched, keyFiles }: Seen, mode: Mode): FileEdit | undefined => {
  if (fetched === undefined) return undefined;
  const { status, reason, message, saved } = fetched;
  if (status !== 200 || saved.length === 0)
    throw new KplayError('E_STATE', `Could not fetch signed_by key: ${status === -1 ? message : `HTTP Error ${status}: ${reason}`}`, {
      detail: String(params.signed_by),
    });
  const at = saved.includes('-----BEGIN PGP') ? 0 : 1;
  const [path, seen] = [keysOf(params)[at]!, keyFiles[at]!];
  return { args: keyArgs(path), seen, plan: planEdit(keyArgs(path), seen, () => ({ after: saved, msg: '' }), mode) };
};

interface FileEdit {
  readonly args: EditArgs;
  readonly seen: EditSeen;
  readonly plan: EditPlan;
}
/** Files to write, or those that are to go. */
interface Plan {
  readonly edits?: readonly FileEdit[];
  readonly text?: string;
  readonly changes: readonly Change[];
}

/** ansible.builtin.deb822_repository: a repository of apt's in a file of its own. */
export const deb822Repository = defineModule<Seen, Plan>()({
  name: 'deb822_repository',
  summary: 'Manage apt repositories in the deb822 format.',
  args,
  reach: 'host',
  observe: params => ({
    ...observeEdit(editArgs(params)),
    keys: params.state === 'absent' ? keysOf(params).map(subject => ({ kind: stat, subject })) : [],
    fetched:
      params.state === 'present' && isUrl(params.signed_by)
        ? { kind: httpProbe, subject: JSON.stringify(plainGet(params.signed_by)) }
        : undefined,
    keyFiles: params.state === 'present' && isUrl(params.signed_by) ? keysOf(params).map(path => observeEdit(keyArgs(path))) : [],
  }),

  analyze(params, seen, mode) {
    if (params.state === 'present') {
      const key = keyEdit(params, seen, mode);
      const text = textOf(key ? { ...params, signed_by: key.args.path } : params);
      const plan = planEdit(editArgs(params), seen, () => ({ after: Buffer.from(text), msg: '' }), mode);
      const edits = [...(key ? [key] : []), { args: editArgs(params), seen, plan }];
      return {
        edits,
        text,
        changes: edits.flatMap(({ args: { path }, plan: { changes } }) => changes.map(change => ({ path, ...change }))),
      };
    }
    const there = [seen.at, ...seen.keys].filter(({ node }) => node !== undefined);
    return { changes: there.map(({ path }) => ({ path, key: 'state', before: 'file', after: 'absent' })) };
  },
  act: (_params, _seen, { edits, changes }) =>
    edits
      ? edits.filter(({ plan }) => plan.changes.length > 0).map(({ args: given, seen, plan }) => editStep(given, seen, plan))
      : [{ script: sh`rm -f -- ${changes.map(({ path = '' }) => path)}` }],
  result(params, { at }, { edits = [], text = null }, outputs) {
    const fetched = edits.length > 1 ? edits[0]?.args.path : undefined;
    const named = params.signed_by?.startsWith('/') === true ? params.signed_by : null;
    const lastWrite = edits.at(-1)?.plan.changes.length === 0 ? undefined : outputs?.at(-1);
    return {
      repo: text,
      dest: fileOf(params),
      key_filename: params.state === 'absent' ? (keysOf(params)[1] ?? null) : (fetched ?? named),
      ...nodeFields(lastWrite ? printedNode(lastWrite.stdout) : at.target),
    };
  },
});

import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { hashName, matchesHost } from '../../model/host-names.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { linesWithEnds } from '../../ansible/value/text/lines.ts';
import { argsOf, bool, choice, optional, path, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import {
  editOnly,
  type EditPlan,
  type EditSeen,
  editStep,
  latin1Bytes,
  latin1Text,
  observeEdit,
  planEdit,
  predictEdit,
} from '../edit/edit.ts';
import { nodeFields, printedNode } from '../files/attributes.ts';
import { requireUnchanged, unchangedFile } from '../files/precondition.ts';

const args = argsOf(() => ({
  name: str.describe('Host name as passed to `ssh`, or `[HOST]:PORT` for a port other than 22.'),
  key: optional(str).describe('A known_hosts line: the host, the key type and the key. Required with state present.'),
  path: path.default('~/.ssh/known_hosts').describe('Path of the known_hosts file. Its directory must exist.'),
  hash_host: bool.default(false).describe('Hash the host name.'),
  state: choice('present', 'absent')
    .default('present')
    .describe('Whether the key should be present. `absent` without `key` removes all keys of the host.'),
})).superRefine(({ name, key = '', state }, context) => {
  if (key === '' && state === 'present') context.addIssue('No key specified when adding a host');
  if (key === '') return;
  if (/\S\s*,/.test(name))
    context.addIssue('Comma separated list of names is not supported. Please pass a single name to lookup in the known_hosts file.');
  else if (!key.split('\n').some(line => isOf(entryIn(line), name)))
    context.addIssue('Host parameter does not match hashed host field in supplied key');
});
type Args = z.output<typeof args>;

interface Entry {
  /** `@cert-authority` or `@revoked`. */
  readonly marker: string;
  readonly hosts: string;
  readonly type: string;
  readonly key: string;
}
const entryIn = (line: string): Entry | undefined => {
  const words = line.split(/[ \t\r\n]+/).filter(Boolean);
  const marker = words[0]?.startsWith('@') === true ? words.shift()! : '';
  const [hosts, type, key] = words;
  return hosts === undefined || hosts.startsWith('#') || type === undefined || key === undefined ? undefined : { marker, hosts, type, key };
};
const isOf = (entry: Entry | undefined, name: string): entry is Entry =>
  entry !== undefined && matchesHost(entry.hosts, name.toLowerCase());

const isHash = ({ hosts }: Entry): boolean => hosts.startsWith('|1|');
/** Two hashes of one name differ. */
const isSame = (one: Entry, other: Entry): boolean =>
  one.marker === other.marker &&
  one.type === other.type &&
  one.key === other.key &&
  (one.hosts === other.hosts || (isHash(one) && isHash(other)));

/** The text after an edit. A key replaces the first one of its type that the host has. */
const edited = ({ name, key = '', hash_host, state }: Args, before: string): string => {
  const lines = linesWithEnds(before);
  const found = lines.flatMap((line, at) => {
    const entry = entryIn(line);
    return isOf(entry, name) ? [{ at, entry }] : [];
  });
  if (key === '') {
    const own = new Set(found.filter(({ entry }) => entry.marker === '').map(({ at }) => at));
    return lines.filter((_, at) => !own.has(at)).join('');
  }
  const given = entryIn(key)!;
  const wanted = hash_host ? { ...given, hosts: hashName(name.toLowerCase()) } : given;
  const old = found.find(({ entry }) => isSame(entry, wanted) || (entry.marker === '' && entry.type === wanted.type));
  if (state === 'present' && old !== undefined && isSame(old.entry, wanted)) return before;
  const others = lines.filter((_, at) => at !== old?.at).join('');
  if (state === 'absent') return others;
  const text = hash_host
    ? key
        .trim()
        .split(/\s+/)
        .map(word => (word === given.hosts ? wanted.hosts : word))
        .join(' ')
    : key;
  return `${others}${others === '' || others.endsWith('\n') ? '' : '\n'}${text.endsWith('\n') ? text : `${text}\n`}`;
};

/** ansible.builtin.known_hosts. */
export const knownHosts = defineModule<EditSeen, EditPlan>()({
  name: 'known_hosts',
  summary: 'Add or remove a host key in a known_hosts file.',
  args,
  aliases: { host: 'name' },
  reach: 'host',
  observe: params => observeEdit(editOnly(params.path)),
  analyze(params, seen, mode) {
    const { at } = seen;
    if (at.parent === undefined && params.state === 'present' && !mode.check)
      throw new KplayError('E_STATE', `Failed to write to file ${at.path}: its directory does not exist`, {
        hint: 'create the directory with the file module',
      });
    return planEdit(
      editOnly(params.path),
      seen,
      before => {
        const after = edited(params, latin1Text(before ?? ''));
        return before === undefined && after === '' ? undefined : { after: latin1Bytes(after), msg: '' };
      },
      mode,
    );
  },
  act(params, seen, plan) {
    const step = editStep(editOnly(params.path), seen, plan);
    if (params.state !== 'absent' || params.key !== undefined) return [step];
    // As ssh-keygen -R does.
    const keepOld = sh`ln -f -- ${seen.at.path} ${`${seen.at.path}.old`} || exit`;
    return [{ ...step, script: [requireUnchanged(unchangedFile(seen.at, seen.bytes)), keepOld, step.script].join('\n') }];
  },
  predict: (params, seen, plan) => predictEdit(editOnly(params.path), seen, plan),
  result(params, { at, bytes }, plan, outputs) {
    const stdout = outputs?.[0]?.stdout;
    const diff = {
      before_header: bytes === undefined ? '/dev/null' : at.path,
      after_header: at.path,
      before: bytes?.toString() ?? '',
      after: (plan.after ?? bytes)?.toString() ?? '',
    };
    return { ...params, diff, key: params.key ?? null, path: at.path, ...nodeFields(stdout ? printedNode(stdout) : at.node) };
  },
});

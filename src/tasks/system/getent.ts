import { KplayError } from '../../model/errors.ts';
import type { Plain } from '../../model/module.ts';
import type { ProbeKind } from '../../model/probe.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { splitLines } from '../../ansible/value/text/methods.ts';
import { argsOf, bool, optional, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';

const args = argsOf(() => ({
  database: str.describe('Name of the database: passwd, group, hosts, services …'),
  key: optional(str).describe('Return only this entry.'),
  service: optional(str).describe('Query only this source, such as `files`.'),
  split: optional(str).describe('Field separator. Unset: a colon for passwd, shadow, group and gshadow, otherwise whitespace.'),
  fail_key: bool.default(true).describe('Fail if the key is not found. If false, its value is null.'),
}));

interface Answer {
  readonly rc: number;
  readonly text: string;
}
/** What getent(1) says; the subject is its arguments as JSON. */
const database: ProbeKind<Answer> = {
  name: 'getent',
  looksAt: 'host',
  // shadow has hashes of passwords.
  secret: true,
  script: subjects =>
    subjects.map(subject => sh`text=$(getent ${JSON.parse(subject) as string[]} 2>/dev/null); printf '%s\0%s\0' "$?" "$text"`).join('\n'),
  parse(stdout, subjects) {
    const fields = stdout.toString().split('\0');
    return subjects.map((_, i) => {
      const [rc, text] = fields.slice(2 * i, 2 * i + 2);
      return text === undefined ? new KplayError('E_PROBE', 'cannot run getent') : { rc: Number(rc), text };
    });
  },
};

const COLON: readonly string[] = ['passwd', 'shadow', 'group', 'gshadow'];
const REASONS: Readonly<Record<number, string>> = {
  1: 'Missing arguments, or database unknown.',
  2: 'One or more supplied key could not be found in the database.',
  3: 'Enumeration not supported on this database.',
  127: 'getent is not installed on the host',
};

/** Fields by the first one. An entry that comes several times has a list of them. */
const tableOf = (lines: readonly string[], by: string | undefined): Readonly<Record<string, Plain>> => {
  const records = lines.map(line => (by === undefined ? line.trim().split(/\s+/) : line.split(by)));
  const named = Map.groupBy(records, ([name = '']) => name);
  return Object.fromEntries([...named].map(([name, all]) => [name, all.length === 1 ? all[0]!.slice(1) : all.map(one => one.slice(1))]));
};

/** ansible.builtin.getent. */
export const getent = defineModule<Answer>()({
  name: 'getent',
  summary: 'Query a database with getent and store the entries as facts.',
  args,
  reach: 'host',
  gathersFacts: true,
  observe: ({ database: name, key, service }) => ({
    kind: database,
    subject: JSON.stringify([...(service === undefined ? [] : ['-s', service]), name, ...(key === undefined ? [] : [key])]),
  }),
  analyze({ fail_key }, { rc }) {
    if (rc !== 0 && (rc !== 2 || fail_key)) throw new KplayError('E_STATE', REASONS[rc] ?? 'Unexpected failure!');
    return [];
  },
  act: () => [],
  result({ database: name, key = '', split }, { rc, text }) {
    const by = split ?? (COLON.includes(name) ? ':' : undefined);
    if (rc !== 0) return { changed: false, ansible_facts: { [`getent_${name}`]: { [key]: null } }, msg: REASONS[rc] ?? '' };
    return { changed: false, ansible_facts: { [`getent_${name}`]: tableOf(splitLines(text), by) } };
  },
});

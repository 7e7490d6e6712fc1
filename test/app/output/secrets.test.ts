import { once } from 'node:events';
import { chmodSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text as readAll } from 'node:stream/consumers';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { encrypt } from '../../../src/ansible/vault/vault.ts';
import { folderWith, galaxy, ONLY_HERE, packed } from '../../ansible/galaxy/_sources.ts';
import { folder, kplay } from '../../cli/_kplay.ts';

const RUNS = Number(process.env['KPLAY_SECRET_RUNS'] ?? 20);

/** How a playbook gets at the secret of each source. */
const SOURCES = {
  vaultFile: 'of_vault',
  vaultString: "(inline ~ '')",
  vaultPassword: "lookup('file', 'vault-pass')",
  typed: 'api_token',
  extraFile: 'app.db_password',
  login: 'ansible_password',
  otherHost: 'hostvars.other.ansible_become_password',
  templated: 'smtp_password',
  passwordFile: "lookup('file', 'become-pass')",
  prompt: 'answer',
  noLogResult: 'hidden.stdout',
  noLogFact: 'made',
  item: "(lookup('file', 'users.json') | from_json)[0].password",
  url: "(dsn | urlsplit('password') | urldecode)",
} as const;
type Source = keyof typeof SOURCES;
const NAMES = Object.keys(SOURCES) as Source[];

const ENCODINGS = [
  'S',
  'S | to_json',
  'S | to_json(ensure_ascii=false)',
  'S | tojson',
  'S | to_yaml',
  "{'a' * 70: S} | to_nice_yaml",
  'S | b64encode',
  "('a' ~ S ~ 'z') | b64encode",
  "('ab' ~ S) | b64encode",
  'S | to_json | b64encode',
  'S | urlencode',
  "{'a': S} | urlencode",
  'S | quote',
  '[S] | string',
  'S | escape',
  'S | regex_escape',
  'S | to_json | quote',
  'S | to_json | to_json',
  'S | quote | quote',
];
const printed = (source: Source, encodings = ENCODINGS): string =>
  `VISIBLE ${encodings.map(encoding => `{{ ${encoding.replace('S', () => SOURCES[source])} }}`).join(' , ')}`;

/** Every secret has letters at both ends that no escape changes, and between them what escapes do change. */
const ends = (source: Source): readonly string[] => ['Q', 'Z'].map(end => `${end}x${source.toUpperCase()}x7k2`);
const MIDDLE = fc.string({ unit: fc.constantFrom(...'\'"\\ü€😀 &<>%+/:@#$*;=\t'), minLength: 4, maxLength: 10 });

/** The sources of which a text has a trace, as it is or in base64. */
const tracesIn = (text: string): readonly Source[] => {
  const decoded = (text.match(/[\w+/]{12,}/g) ?? []).flatMap(run =>
    [0, 1, 2, 3].map(at => Buffer.from(run.slice(at), 'base64').toString()),
  );
  const all = [text, ...decoded].join('\n');
  return NAMES.filter(source => ends(source).some(end => all.includes(end)));
};

const projectOf = (secret: Readonly<Record<Source, string>>, encoding: string, hook: string): Record<string, string> => {
  const vaulted = (text: string): string => encrypt(Buffer.from(text), { label: 'default', password: Buffer.from(secret.vaultPassword) });
  const tasks = [
    { command: 'cat hidden', register: 'hidden', no_log: true, check_mode: false, changed_when: false },
    { set_fact: { made: "{{ lookup('file', 'made') }}" }, no_log: true },
    { debug: { msg: 'user' }, loop: "{{ lookup('file', 'users.json') | from_json }}" },
    ...NAMES.map((source, at) => ({
      name: printed(source),
      set_fact: { [`fact${at}`]: printed(source), seen: 'VISIBLE', cacheable: true },
    })),
    ...NAMES.map(source => ({ debug: { msg: printed(source) } })),
    { copy: { dest: 'drift', content: 'x' }, changed_when: true },
    { fail: { msg: NAMES.map(source => printed(source, [encoding])).join('\n') }, when: 'not ansible_check_mode' },
  ];
  const play = {
    hosts: 'one',
    gather_facts: false,
    vars_prompt: [{ name: 'answer', prompt: 'answer', default: secret.prompt, unsafe: true }],
    vars: { smtp_password: "{{ lookup('file', 'smtp') }}", dsn: `pg://app:${encodeURIComponent(secret.url)}@db/shop` },
    tasks,
  };
  const hosts = { one: { ansible_password: secret.login }, other: { ansible_become_password: secret.otherHost } };
  return {
    'site.yml': JSON.stringify([play], null, 1),
    'hosts.json': JSON.stringify({ all: { hosts, vars: { ansible_connection: 'local' } } }),
    'group_vars/all.yml': vaulted(JSON.stringify({ of_vault: secret.vaultFile })),
    'host_vars/one.yml': `inline: !vault |\n${vaulted(secret.vaultString).replaceAll(/^/gm, '  ')}`,
    'extra.json': JSON.stringify({ app: { db_password: secret.extraFile } }),
    'users.json': JSON.stringify([{ name: 'ann', password: secret.item }]),
    'vault-pass': secret.vaultPassword,
    'become-pass': secret.passwordFile,
    hidden: secret.noLogResult,
    made: secret.noLogFact,
    smtp: secret.templated,
    hook,
    'out/ansible.log': '',
  };
};

const ENV = {
  ANSIBLE_LOG_PATH: 'out/ansible.log',
  ANSIBLE_CALLBACKS_ENABLED: 'junit,log_plays',
  ANSIBLE_LOG_FOLDER: 'out/log_plays',
  JUNIT_OUTPUT_DIR: 'out/junit',
  ANSIBLE_CACHE_PLUGIN: 'jsonfile',
  ANSIBLE_CACHE_PLUGIN_CONNECTION: 'out/facts',
};
const SINKS = ['ansible.log', 'facts', 'junit', 'log_plays', 'logs', 'page.html', 'plan.json', 'state', 'tests.xml'];

test('no source, in no encoding, reaches a sink, and every file is private', { timeout: 180_000 * RUNS }, async () => {
  const posted: string[] = [];
  const server = createServer(async (request, response) => response.end(String(posted.push(await readAll(request))))).listen(
    0,
    '127.0.0.1',
  );
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const hook = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const roles = { 'acme.web': { '1.0.0': packed(folderWith({ 'meta/main.yml': 'dependencies: []\n' })) } };
  const { url: galaxyUrl } = await galaxy({ roles });
  const middles = fc.array(MIDDLE, { minLength: NAMES.length, maxLength: NAMES.length });
  const property = fc.asyncProperty(middles, fc.constantFrom(...ENCODINGS), async (middle, encoding) => {
    const secret = Object.fromEntries(NAMES.map((source, at) => [source, ends(source).join(middle[at])])) as Record<Source, string>;
    const src = `${galaxyUrl.replace('//', `//ci:${encodeURIComponent(secret.url)}@`)}/roles/acme.web/1.0.0.tar.gz`;
    const dir = folder({ ...projectOf(secret, encoding, hook), 'requirements.yml': JSON.stringify([{ name: 'VISIBLE', src }]) });
    await kplay(dir, ['galaxy', 'install', '-r', 'requirements.yml'], ONLY_HERE);
    for (const name of ['hook', 'vault-pass', 'become-pass']) chmodSync(join(dir, name), 0o600);
    const given = ['site.yml', '-i', 'hosts.json', '-e', '@extra.json', '-e', JSON.stringify({ api_token: secret.typed })];
    const passwords = ['--vault-password-file', 'vault-pass', '--become-password-file', 'become-pass'];
    const run = (command: string, env: object, ...more: string[]) =>
      kplay(dir, [command, ...given, ...passwords, ...more], { ...env, XDG_STATE_HOME: join(dir, 'out/state') });

    const planned = await run('plan', {}, '-o', 'out/plan.json');
    const ran = await run('run', ENV, '-v', '--report', 'out/page.html', '--junit', 'out/tests.xml');
    const converged = await run('converge', {}, '--log-dir', 'out/logs', '--webhook-file', 'hook');
    // The screen is not redacted, which shows that all of them were there to leak.
    expect([ran.code, converged.code, tracesIn(ran.stdout)], ran.stderr + converged.stderr + planned.stderr).toEqual([2, 2, NAMES]);

    const files = readdirSync(join(dir, 'out'), { recursive: true, encoding: 'utf8' }).filter(name =>
      statSync(join(dir, 'out', name)).isFile(),
    );
    expect([...new Set(files.map(name => name.split('/')[0]))].toSorted()).toEqual(SINKS);
    expect(files.filter(name => (statSync(join(dir, 'out', name)).mode & 0o777) !== 0o600)).toEqual([]);
    const sinks = [
      // The journal's key is random bytes, and no sink.
      ...files.filter(name => !name.endsWith('journal.key')).map(name => [name, readFileSync(join(dir, 'out', name), 'utf8')]),
      ['webhook', posted.pop()],
      ['lock', readFileSync(join(dir, 'requirements.lock.json'), 'utf8')],
    ];
    const found = sinks.map(([name, text = '']) => ({ name, isWritten: text.includes('VISIBLE'), leaks: tracesIn(text) }));
    expect(found.filter(({ isWritten, leaks }) => !isWritten || leaks.length > 0)).toEqual([]);
  });
  await fc.assert(property, { numRuns: RUNS, endOnFailure: true });
});

test('to_yaml and to_nice_yaml keep a vaulted value encrypted', async () => {
  const vaulted = encrypt(Buffer.from('hush-hush'), { label: 'default', password: Buffer.from('pw') });
  const filters = ['to_yaml', 'to_nice_yaml', 'to_yaml(default_flow_style=true)'];
  const content = filters.map(filter => `{{ settings | ${filter} }}`).join('');
  const dir = folder({
    'site.yml': JSON.stringify([{ hosts: 'all', gather_facts: false, tasks: [{ copy: { dest: '{{ playbook_dir }}/out', content } }] }]),
    'group_vars/all.yml': `settings:\n  a: !vault |\n${vaulted.trimEnd().replaceAll(/^/gm, '    ')}\n`,
    pw: 'pw',
  });
  await kplay(dir, ['run', 'site.yml', '-i', 'a,', '-c', 'local', '--vault-password-file', 'pw']);
  const block = (indent: string): string => `a: !vault |\n${vaulted.trimEnd().replaceAll(/^/gm, indent)}\n`;
  expect(readFileSync(join(dir, 'out'), 'utf8')).toBe(`${block('  ')}${block('    ')}{a: !vault ${JSON.stringify(vaulted)}}\n`);
});

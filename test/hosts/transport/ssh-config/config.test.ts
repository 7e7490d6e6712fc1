import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseSshArgs } from '../../../../src/hosts/transport/ssh-config/args.ts';
import { routeTo } from '../../../../src/hosts/transport/ssh/route.ts';
import { sshConfig } from '../../../../src/hosts/transport/ssh-config/config.ts';
import type { HostConfig } from '../../../../src/hosts/transport/ssh-config/line.ts';
import { localUser } from '../../../../src/hosts/transport/ssh-config/tokens.ts';
import { tempFolder } from '../_shells.ts';

const dir = tempFolder();
const PARTS = ['a.conf', 'b.conf', '.c.conf'];

const oneOf = <T>(...values: readonly T[]): fc.Arbitrary<T> => fc.constantFrom(...values);
const HOSTS = ['web', 'web1', 'db', 'Web', 'gw', '10.0.0.1'];
const PATTERNS = ['*', 'web', 'web*', 'web?', '!web', '!web1', 'db', 'W*', 'gw', '10.*', '*.lan'];
const listOf = (patterns: readonly string[]): fc.Arbitrary<string> =>
  fc.array(fc.constantFrom(...patterns), { minLength: 1, maxLength: 3 }).map(list => list.join(','));

const criterion = fc.oneof(
  fc.tuple(oneOf('host', 'originalhost', 'Host'), listOf(PATTERNS)).map(words => words.join(' ')),
  fc.tuple(oneOf('user', 'localuser'), listOf(['root', 'bob', '*', '!bob', 'b*'])).map(words => words.join(' ')),
  oneOf('exec "true"', 'exec "exit 3"', 'exec "test %h = web"', 'exec "test %n%p%r = db22root"', 'exec "[ \'%k\' = gw ] || [ %u = root ]"'),
  oneOf('final', 'canonical'),
);
const match = fc
  .array(fc.tuple(oneOf('', '', '!'), criterion), { minLength: 1, maxLength: 3 })
  .map(list => `Match ${list.map(([not, text]) => not + text).join(' ')}`);

const setting = fc.oneof(
  oneOf('HostName 10.0.0.1', 'HostName %h.lan', 'hostname=db', 'HostName "gw"', 'Port 1', 'Port = 2', 'PORT=3', ' port 4 # four'),
  oneOf('User bob', 'User=root', 'User "with blank"', 'HostKeyAlias gw', 'HostKeyAlias Web'),
  oneOf('IdentityFile ~/a', 'IdentityFile "/b c"', 'IdentityFile %d/a', 'IdentityFile ~/a', 'IdentitiesOnly yes', 'IdentityAgent none'),
  oneOf(
    'ProxyJump gate',
    'ProxyJump bob@gate:7,far',
    'ProxyJump none',
    'ProxyCommand nc %h %p',
    'ProxyCommand=nc -x "a b"  %h',
    'ProxyCommand none',
  ),
  oneOf('UserKnownHostsFile /x /y', 'UserKnownHostsFile "/x y" /z', 'GlobalKnownHostsFile none', 'StrictHostKeyChecking accept-new'),
  oneOf(
    'SendEnv A B*',
    'SendEnv -B*',
    'SetEnv X=1 Y=2',
    'SetEnv X=3',
    'BindAddress 127.0.0.1',
    'ServerAliveInterval 1m',
    'AddressFamily inet6',
  ),
  oneOf('', '# Host *', '\tCompression yes', 'IgnoreUnknown foo*', 'CanonicalizeHostname yes', 'CanonicalizeHostname no'),
);
const line = fc.oneof(
  { weight: 4, arbitrary: fc.array(fc.constantFrom(...PATTERNS), { minLength: 1, maxLength: 3 }).map(list => `Host ${list.join(' ')}`) },
  { weight: 4, arbitrary: fc.oneof(oneOf('Match all', 'Match !all', 'Match final all'), match) },
  { weight: 12, arbitrary: setting },
  { weight: 1, arbitrary: oneOf('HostNam db', 'Port web', 'HostName db gw', 'User "bob', 'Match hots db', 'Match host', 'User', 'Match') },
);
const include = oneOf(
  `Include ${dir}/*.conf`,
  `Include ${dir}/a.conf ${dir}/missing`,
  `Include "${dir}/b.conf"`,
  `Include ${dir}/[ab].conf`,
);
const text = (lines: fc.Arbitrary<string>): fc.Arbitrary<string> => fc.array(lines, { maxLength: 8 }).map(list => `${list.join('\n')}\n`);

const args = fc
  .array(
    fc.oneof(
      oneOf(['-l', 'bob'], ['-lroot'], ['-p', '5'], ['-qp6'], ['-i', '/etc/hostname'], ['-4'], ['-b', '127.0.0.1']),
      oneOf('ProxyCommand=nc %h', 'User bob', 'Port=8', 'HostName gw', 'ProxyJump=far', 'ProxyJump none', 'IdentityFile="/b c"').map(
        value => ['-o', value],
      ),
    ),
    { maxLength: 3 },
  )
  .map(list => list.flat());

/** The settings that decide where a connection leads, in a form in which `ssh -G` and kplay can be compared. */
const comparable = (config: HostConfig): Readonly<Record<string, unknown>> => {
  const first = (keyword: string, usual?: string): string | undefined => config.get(keyword)?.join(' ') ?? usual;
  const jump = first('proxyjump', 'none');
  const command = first('proxycommand', 'none');
  return {
    hostname: first('hostname'),
    port: first('port', '22'),
    user: first('user', userInfo().username),
    proxyjump: jump === 'none' ? undefined : jump,
    proxycommand: command === 'none' ? undefined : command,
    hostkeyalias: first('hostkeyalias')?.toLowerCase(),
    identityfile: config.get('identityfile') ?? DEFAULT,
    bindaddress: first('bindaddress'),
    addressfamily: first('addressfamily', 'any'),
    sendenv: config.get('sendenv') ?? [],
    setenv: config.get('setenv') ?? [],
    identitiesonly: first('identitiesonly', 'no'),
  };
};
const DEFAULT = 'default';

/** The same settings as the real ssh reads them; undefined if it refuses the configuration. */
const readBySsh = (words: readonly string[]): ReturnType<typeof comparable> | undefined => {
  const { status, stdout } = spawnSync('ssh', ['-G', ...words], { encoding: 'utf8' });
  if (status !== 0) return undefined;
  const config = new Map<string, string[]>();
  for (const each of stdout.trimEnd().split('\n')) {
    const [, keyword = '', value = ''] = /^(\S+) (.*)$/.exec(each) ?? [];
    config.set(keyword, [...(config.get(keyword) ?? []), value]);
  }
  if (config.get('identityfile')?.includes('~/.ssh/id_rsa')) config.delete('identityfile');
  return comparable(config);
};

test('every generated configuration is read as ssh -G reads it', async () => {
  mkdirSync(dir, { recursive: true });
  const file = join(dir, 'config');
  const texts = fc.tuple(text(fc.oneof({ weight: 5, arbitrary: line }, { weight: 1, arbitrary: include })), ...PARTS.map(() => text(line)));
  await fc.assert(
    fc.asyncProperty(oneOf(...HOSTS), args, texts, async (host, words, [main, ...parts]) => {
      writeFileSync(file, main);
      parts.forEach((part, index) => writeFileSync(join(dir, PARTS[index]!), part));
      const all = ['-F', file, ...words];
      const read = async (): Promise<HostConfig> =>
        sshConfig(localUser(homedir(), process.env))(host, parseSshArgs({ sshArgs: { before: all, after: [] } }));
      const ours = await read().then(comparable, (error: unknown) => void expect(error).toMatchObject({ code: 'E_ROUTE' }));
      expect(ours).toEqual(readBySsh([...all, '--', host]));
    }),
    { numRuns: 150 },
  );
}, 120_000);

test('tokens, variables and ~ are what ssh makes of them', async () => {
  const file = join(dir, 'tokens');
  const home = localUser(homedir(), process.env);
  for (const more of ['', 'HostName %h.lan\nPort 7\nUser bob\nHostKeyAlias fleet\n']) {
    writeFileSync(file, `${more}UserKnownHostsFile ~/%%/%C/%d/%h "/%i %k/%L/%l" \${HOME}/%n/%p/%r/%u\n`);
    const options = { ...home, config: sshConfig(home, file), hostKeyPolicy: 'strict', keepaliveMs: 0 } as const;
    const { target } = await routeTo({ name: 'web1', connection: 'ssh', host: 'Web', timeoutMs: 1000 }, options);
    const { stdout } = spawnSync('ssh', ['-G', '-F', file, 'Web'], { encoding: 'utf8' });
    expect(target.identity.files.slice(0, 3).join(' ')).toBe(/^userknownhostsfile (.*)$/m.exec(stdout)?.[1]);
  }
});

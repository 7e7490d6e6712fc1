import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Address } from '../../../../src/model/session.ts';
import { type Route, type RouteOptions, routeTo } from '../../../../src/hosts/transport/ssh/route.ts';
import { sshConfig } from '../../../../src/hosts/transport/ssh-config/config.ts';
import { localUser } from '../../../../src/hosts/transport/ssh-config/tokens.ts';
import { tempFolder } from '../_shells.ts';

const home = tempFolder();
mkdirSync(join(home, '.ssh/conf.d'), { recursive: true });
const env = { PATH: process.env['PATH'], AGENT: '/c' };

const route = (text: string, address: Partial<Address> = {}, options: Partial<RouteOptions> = {}): Promise<Route> => {
  const file = join(home, '.ssh/config');
  writeFileSync(file, text);
  return routeTo(
    { name: 'web1', connection: 'ssh', host: 'web', timeoutMs: 1000, ...address },
    { config: sshConfig(localUser(home, env), file), ...localUser(home, {}), hostKeyPolicy: 'strict', keepaliveMs: 0, ...options },
  );
};
const after = (...words: readonly string[]): Partial<Address> => ({ sshArgs: { before: [], after: words } });
const before = (...words: readonly string[]): Partial<Address> => ({ sshArgs: { before: words, after: [] } });
const wayOf = ({ jumps, proxyCommand, target }: Route): readonly unknown[] => [
  ...(proxyCommand === undefined ? [] : [proxyCommand]),
  ...[...jumps, target].map(({ host, port, user }) => `${user === userInfo().username ? '' : `${user}@`}${host}:${port}`),
];

test('without any settings goes where ssh would', async () => {
  expect((await route('')).target).toMatchObject({
    host: 'web',
    port: 22,
    user: userInfo().username,
    keyFiles: ['id_rsa', 'id_ecdsa', 'id_ecdsa_sk', 'id_ed25519', 'id_ed25519_sk'].map(name => join(home, '.ssh', name)),
    identity: { policy: 'strict', files: expect.arrayContaining([join(home, '.ssh/known_hosts'), '/etc/ssh/ssh_known_hosts']) },
  });
});

test('ssh_args beat what the address says, which beats the other arguments, and they beat ssh_config', async () => {
  const text =
    'Host web\n  Port 1\n  User one\n  HostName %h.example.com\n  ServerAliveInterval 7\n  HostKeyAlias fleet\n  ConnectTimeout 9\n';
  expect((await route(text)).target).toMatchObject({
    host: 'web.example.com',
    port: 1,
    user: 'one',
    timeoutMs: 1000,
    keepaliveMs: 7000,
    identity: { alias: 'fleet' },
  });
  const address = { ...after('-o', 'Port=2', '-l', 'two', '-o', 'UserKnownHostsFile=~/own /etc/all'), user: 'three' };
  expect((await route(text, address)).target).toMatchObject({
    port: 2,
    user: 'three',
    identity: { files: [join(home, 'own'), '/etc/all', '/etc/ssh/ssh_known_hosts', '/etc/ssh/ssh_known_hosts2'] },
  });
  expect((await route(text, { host: 'four@web' })).target).toMatchObject({ user: 'four', host: 'web.example.com' });
  const first = { ...before('-p2', '-o', 'User two', '-oConnectTimeout=1m'), port: 3, user: 'three' };
  expect((await route(text, first)).target).toMatchObject({ port: 2, user: 'two', timeoutMs: 60_000 });
});

test('the first value counts, also over what is included', async () => {
  writeFileSync(join(home, '.ssh/conf.d/a'), 'Host db\n  Port 3\n');
  writeFileSync(join(home, '.ssh/conf.d/b'), 'Host web\n  Port 4\n  User b\n');
  writeFileSync(join(home, '.ssh/conf.d/.b.swp'), 'Port 9\n');
  const text = 'Include conf.d/*\nUser anyone\nHost web\n  Port 5\n  Compression yes\n';
  expect((await route(text)).target).toMatchObject({ port: 4, user: 'b' });
  expect((await route(text, { host: 'db' })).target).toMatchObject({ port: 3, user: 'anyone' });
});

test('what a block includes is for the hosts of the block', async () => {
  writeFileSync(join(home, '.ssh/inner'), 'HostName 10.0.0.9\nHost *\n  Port 9\n');
  const text = 'Host db\n  Include inner\n  User dba\nHost web\n  User web\n';
  expect(wayOf(await route(text))).toEqual(['web@web:22']);
  expect(wayOf(await route(text, { host: 'db' }))).toEqual(['dba@10.0.0.9:9']);
});

test('a file that includes itself is refused', async () => {
  await expect(route('Include config\n')).rejects.toMatchObject({ code: 'E_ROUTE' });
});

test.each([
  ['Match exec "true"', 1],
  ['Match exec "test %h:%n:%p = web:web:22 && [ 1 = 1 ]"', 1],
  ['Match exec "false"', 2],
  ['Match !exec "false"', 1],
  ['Match !host db', 1],
  ['Match !originalhost web', 2],
  ['Match host web,!w*', 2],
  ['Match !final', 1],
  ['Match final', 1],
  ['Match tagged "a*"', 1],
  ['Match !tagged b', 1],
  ['Match localnetwork 127.0.0.0/8', 1],
  ['Match !localnetwork 127.0.0.0/8,::1/128', 2],
  [`Match localuser=${userInfo().username}`, 1],
])('%s', async (line, port) => {
  // Values from the second pass come last, so they only count for settings that nothing else sets, here HostKeyAlias.
  const { identity, port: first } = (await route(`Tag ab\n${line}\n  HostKeyAlias hit\nMatch all\n  Port 3\n`)).target;
  expect([identity.alias, first]).toEqual([port === 1 ? 'hit' : undefined, 3]);
});

test.each([
  ['ssh_config', 'Host web\n  ProxyJump one,me@two:2', {}, ['one:22', 'me@two:2', 'web:22']],
  ['-J', 'Host web\n  ProxyJump one', after('-J', 'root@[::1]:23'), ['::1:23', 'web:22']],
  ['none at all', 'Host web\n  ProxyJump one', after('-J', 'none'), ['web:22']],
  ['a command that is none', 'Host web\n  ProxyCommand none\nHost *\n  ProxyCommand nc gate', {}, ['web:22']],
  ['a command that is none, before a jump', 'Host web\n  ProxyCommand none\nHost *\n  ProxyJump gate', {}, ['web:22']],
  ['-o', 'ProxyJump one', after('-o', 'ProxyCommand=nc %h %p'), ['nc web 22', 'web:22']],
  ['-o over a command', 'Match host web\nProxyCommand nc %h %p', after('-o', 'ProxyJump two'), ['two:22', 'web:22']],
  ['a command', 'ProxyCommand nc %h %p # 100%%', { port: 9 }, ['nc web 9 # 100%', 'web:9']],
  ['a jump host with one of its own', 'Host one\n  ProxyJump zero\nHost web\n  ProxyJump one', {}, ['zero:22', 'one:22', 'web:22']],
  [
    'a jump host behind a command',
    'Host one\n  HostName 10.0.0.1\n  Port 7\n  User jim\n  ProxyCommand nc %h %p %r %n\nHost web\n  ProxyJump one,two',
    {},
    ['nc 10.0.0.1 7 jim one', 'jim@10.0.0.1:7', 'two:22', 'web:22'],
  ],
  ['an address with a zone', 'Host fe*\n  ProxyCommand nc %h', { host: 'fe80::1%eth0' }, ['nc fe80::1%eth0', 'fe80::1%eth0:22']],
  ['one that is named for the host', 'Host web\n  ProxyJump %r@gw-%h', { user: 'bob' }, ['bob@gw-web:22', 'bob@web:22']],
])('goes over the proxy of %s', async (_whose, text, address, way) => {
  expect(wayOf(await route(text, address))).toEqual(way);
});

test('jump hosts are of the file that -F names, and hear nothing of the other arguments', async () => {
  writeFileSync(join(home, 'other'), 'Host one\n  HostName 10.0.0.1\n  Port 7\nHost web\n  ProxyJump one\n');
  expect(wayOf(await route('Port 5', after('-F', `${home}/other`, '-o', 'User=bob', '-o', 'Port=9')))).toEqual(['10.0.0.1:7', 'bob@web:9']);
  await expect(route('', after('-F', `${home}/nowhere`))).rejects.toMatchObject({ code: 'E_ROUTE' });
});

test.each([
  ['a circle', 'Host *\n  ProxyJump one\n', {}],
  ['a slip', 'ProxyJmp one\n', {}],
  ['a slip in a block for others', 'Host db\n  HostNam one\n', {}],
  ['a slip in an argument', '', after('-o', 'ProxyComand=nc')],
  ['a criterion that nobody knows', 'Match hots web\n  Port 1\n', {}],
  ['an open quote', 'HostName "web\n', {}],
  ['two names', 'HostName web db\n', {}],
  ['no port', 'Port http!\n', {}],
  ['an unknown token', 'ProxyCommand nc %h %z\n', {}],
  ['a word that ssh would take for the host', '', after('-o', 'ProxyCommand=ssh', 'user@gateway')],
  ['a jump after a command', '', after('-o', 'ProxyCommand=nc', '-J', 'one')],
  ['an empty criterion', 'Match exec ""\n  Port 1\n', {}],
  ['a token that HostName does not take', 'HostName %n\n', {}],
  ['an option that ssh does not have', '', after('-Z')],
  ['a host that is a command', 'ProxyCommand nc %h', { host: 'x;reboot' }],
  ['an interface that is not there', 'BindInterface nowhere7\n', {}],
])('%s is refused', async (_what, text, address) => {
  await expect(route(text, address)).rejects.toMatchObject({ code: 'E_ROUTE' });
});

test('a keyword that IgnoreUnknown names, or that only the installed ssh knows, is passed over', async () => {
  expect((await route('IgnoreUnknown Use*\nUseKeychain yes\nPort 3\n')).target.port).toBe(3);
  expect((await route('UseRoaming no\nVisualHostKey no\nPort 3\n')).target.port).toBe(3);
});

test('the name that CanonicalizeHostname leads to is ssh’s own answer, asked for once', async () => {
  const bin = tempFolder();
  const script = `#!/bin/sh\necho "$@" >>${bin}/log\necho hostname web.lan\n`;
  writeFileSync(join(bin, 'ssh'), script, { mode: 0o755 });
  vi.stubEnv('PATH', `${bin}:${process.env['PATH']}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  const text = 'Host web\n  CanonicalizeHostname yes\n  CanonicalDomains lan\nHost web.lan\n  Port 7\n';
  const file = join(bin, 'config');
  writeFileSync(file, text);
  const config = sshConfig(localUser(home, env), file);
  for (const name of ['web1', 'web2']) {
    const options = { config, ...localUser(home, {}), hostKeyPolicy: 'strict', keepaliveMs: 0 } as const;
    expect(wayOf(await routeTo({ name, connection: 'ssh', host: 'web', timeoutMs: 1000 }, options))).toEqual(['web.lan:7']);
  }
  expect(readFileSync(join(bin, 'log'), 'utf8')).toBe('-G -F none -o canonicalizehostname yes -o canonicaldomains lan -- web\n');
  vi.stubEnv('PATH', '/nowhere');
  await expect(route(text)).rejects.toMatchObject({ code: 'E_ROUTE', hint: expect.stringContaining('openssh-client') });
});

test.each([
  ['StrictHostKeyChecking no', 'strict', 'accept-new'],
  ['StrictHostKeyChecking accept-new', 'strict', 'accept-new'],
  ['StrictHostKeyChecking yes', 'accept-new', 'accept-new'],
  ['StrictHostKeyChecking ask', 'strict', 'strict'],
  ['StrictHostKeyChecking yes', 'off', 'off'],
] as const)('%s under %s is %s', async (text, hostKeyPolicy, policy) => {
  expect((await route(text, {}, { hostKeyPolicy })).target.identity.policy).toBe(policy);
});

test('passes on the environment that SendEnv and SetEnv name', async () => {
  const own = { LANG: 'de_DE.UTF-8', LC_ALL: 'C', HOME: '/root' };
  const { env: sent } = await route('SendEnv LANG LC_* HOME\nSendEnv -H*\nSetEnv A=b=c\n', {}, { env: own });
  expect(sent).toEqual({ LANG: 'de_DE.UTF-8', LC_ALL: 'C', A: 'b=c' });
  expect((await route('', {}, { env: own })).env).toEqual({});
});

test.each([
  ['', '/a'],
  ['IdentityAgent ~/b', join(home, 'b')],
  ['IdentityAgent $AGENT', '/c'],
  ['IdentityAgent ${AGENT}/%r', '/c/bob'],
  ['IdentityAgent SSH_AUTH_SOCK', '/a'],
  ['IdentityAgent none', undefined],
])('the agent of "%s" is %s', async (text, socket) => {
  expect((await route(text, { user: 'bob' }, { agentSocket: '/a', env })).target.agentSocket).toBe(socket);
});

test('all keys that are named are tried, the address’s own first', async () => {
  const text = 'IdentityFile ~/%n\nIdentityFile none\nHost web\n  IdentityFile ~/b\n';
  const { keyFile, keyFiles } = (await route(text, { ...after('-i', '/c', '-i', '/a'), privateKeyFile: '/a' })).target;
  expect([keyFile, keyFiles]).toEqual(['/a', ['/c', join(home, 'web'), join(home, 'b')]]);
});

test('leaves from the address that is named', async () => {
  expect((await route('BindAddress 127.0.0.2\nAddressFamily inet')).target).toMatchObject({ localAddress: '127.0.0.2', family: 4 });
  expect((await route('BindInterface lo')).target.localAddress).toBe('127.0.0.1');
});

test.each(['RevokedHostKeys /etc/revoked', 'ProxyUseFdpass yes\nProxyCommand pass %h'])('the system ssh follows %s', async text => {
  expect((await route(text)).target.openssh.needs).toMatchObject([{ isRequired: true }]);
  expect((await route('ProxyUseFdpass yes')).target.openssh.needs).toEqual([]);
});

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { sshConfig } from '../../../../src/hosts/transport/ssh-config/config.ts';
import { KEYWORDS, KEYWORDS_BY_SUPPORT } from '../../../../src/hosts/transport/ssh-config/keywords.ts';
import { parseLine } from '../../../../src/hosts/transport/ssh-config/line.ts';
import { localUser } from '../../../../src/hosts/transport/ssh-config/tokens.ts';
import { type Route, routeTo } from '../../../../src/hosts/transport/ssh/route.ts';
import type { SshArgs } from '../../../../src/model/session.ts';
import { logIn, sshdWith } from '../_logins.ts';
import { tempFolder } from '../_shells.ts';
import { canRunSshd } from '../_sshd.ts';

const home = tempFolder();
const route = (text: string, sshArgs: SshArgs = { before: [], after: [] }): Promise<Route> => {
  const file = join(home, 'config');
  writeFileSync(file, text);
  const user = localUser(home, { DISPLAY: ':0', A: 'b' });
  const options = { ...user, config: sshConfig(user, file), hostKeyPolicy: 'strict', keepaliveMs: 0, agentSocket: '/agent' } as const;
  return routeTo({ name: 'web', connection: 'ssh', host: 'localhost', timeoutMs: 1000, sshArgs }, options);
};
const reasons = ({ openssh }: Route['target']): string => openssh.needs.map(({ reason }) => reason).join();

/** For each keyword, a value that is not the default. After `|` comes a line without which it does nothing. */
const lines = (text: string): readonly string[] => text.trim().split(/\s*[\n;]\s*/);
const SAMPLES: Readonly<Record<keyof typeof KEYWORDS_BY_SUPPORT, readonly string[]>> = {
  builtIn: lines(`AddressFamily inet; BatchMode yes; BindAddress 127.0.0.2; BindInterface lo; Ciphers aes256-ctr; ConnectionAttempts 3
    ClearAllForwardings yes|LocalForward 1 a:2; GlobalKnownHostsFile /g; HashKnownHosts yes; HostKeyAlgorithms -ssh-rsa; HostKeyAlias a; HostName a
    IdentitiesOnly yes; IdentityAgent none; IdentityFile /k; KbdInteractiveAuthentication no; KexAlgorithms -ecdh*; MACs hmac-sha2-512
    PasswordAuthentication no; Port 2; PreferredAuthentications password; ProxyCommand nc; ProxyJump a@b; PubkeyAuthentication no; RequiredRSASize 2048
    SendEnv A; ServerAliveCountMax 9; ServerAliveInterval 9; SetEnv A=c; StrictHostKeyChecking accept-new; User other; UserKnownHostsFile /u`),
  fallback: lines('ControlPath /tmp/%C; GSSAPIAuthentication yes'),
  modifier:
    lines(`CASignatureAlgorithms ssh-ed25519; EnableSSHKeysign yes; ExitOnForwardFailure yes; ForwardX11Timeout 1; ForwardX11Trusted no
    GatewayPorts yes; GSSAPIClientIdentity a; GSSAPIKexAlgorithms gss-group14-sha256-; GSSAPIRenewalForcesRekey yes; GSSAPIServerIdentity a
    GSSAPITrustDNS yes; HostbasedAcceptedAlgorithms ssh-ed25519; PermitLocalCommand yes; PermitRemoteOpen none; SecurityKeyProvider internal
    StreamLocalBindMask 077; StreamLocalBindUnlink yes; TunnelDevice 1; XAuthLocation /x`),
  noEffect:
    lines(`AddKeysToAgent yes; Compression yes; EnableEscapeCommandline yes; EscapeChar a; FingerprintHash md5; IPQoS af21; LogLevel DEBUG3
    LogVerbose *; NumberOfPasswordPrompts 1; ObscureKeystrokeTiming no; RekeyLimit 16K; RequestTTY force; SyslogFacility AUTH; TCPKeepAlive no
    UpdateHostKeys yes; VisualHostKey yes; WarnWeakCrypto no; AFSTokenPassing yes; Cipher 3des; CompressionLevel 9; FallBackToRsh yes
    GlobalKnownHostsFile2 /g; KerberosAuthentication yes; KerberosTGTPassing yes; Protocol 1; RhostsAuthentication yes; RhostsRSAAuthentication yes
    RSAAuthentication no; UsePrivilegedPort yes; UseRoaming yes; UserKnownHostsFile2 /u; UseRsh yes`),
  reset: lines('ForkAfterAuthentication yes; RemoteCommand tmux; SessionType none; StdinNull yes'),
  openssh: lines(`CertificateFile /c; ChannelTimeout *=1h; CheckHostIP yes; DynamicForward 1080; ForwardAgent yes; ForwardX11 yes
    GSSAPIDelegateCredentials yes|GSSAPIAuthentication yes; GSSAPIKeyExchange yes; HostbasedAuthentication yes; KbdInteractiveDevices pam
    KnownHostsCommand /bin/true; LocalCommand date|PermitLocalCommand yes; LocalForward 1 a:2; NoHostAuthenticationForLocalhost yes
    PKCS11Provider /p.so; ProxyUseFdpass yes|ProxyCommand nc; PubkeyAcceptedAlgorithms ssh-ed25519; RefuseConnection moved; RemoteForward 1 a:2
    RevokedHostKeys /r; Tunnel yes; VerifyHostKeyDNS ask; VersionAddendum a`),
};
/** route.test.ts, config.test.ts and control-persist.test.ts cover these, which do nothing alone. */
const COVERED_ELSEWHERE =
  `CanonicalDomains CanonicalizeFallbackLocal CanonicalizeHostname CanonicalizeMaxDots CanonicalizePermittedCNAMEs ConnectTimeout
  ControlMaster ControlPersist Host IgnoreUnknown Include Match Tag`.split(/\s+/);
const keywordOf = (line: string): string => line.replace(/ .*/, '');
const asConfig = (line: string): string => line.replace('|', '\n');

test('every keyword is in exactly one class, and has a sample', () => {
  const all = Object.values(KEYWORDS_BY_SUPPORT).flat();
  expect(all).toHaveLength(KEYWORDS.size);
  for (const [support, samples] of Object.entries(SAMPLES))
    expect([...samples.map(keywordOf), ...(support === 'builtIn' ? COVERED_ELSEWHERE : [])].toSorted()).toEqual(
      KEYWORDS_BY_SUPPORT[support as keyof typeof SAMPLES].toSorted(),
    );
});

test('every keyword of the installed ssh is classified', () => {
  const printed = spawnSync('ssh', ['-G', '-F', 'none', '-T', 'host'], { encoding: 'utf8' }).stdout.trim().split('\n').map(keywordOf);
  const page = '/usr/share/man/man5/ssh_config.5.gz';
  const manual = existsSync(page)
    ? gunzipSync(readFileSync(page))
        .toString()
        .replace(/^\.Sh PATTERNS[^]*/m, '')
    : '';
  const documented = [...manual.matchAll(/^\.It Cm ([A-Z]\w+)$/gm)].map(([, name = '']) => name);
  expect(printed.length).toBeGreaterThan(70);
  expect([...printed, ...documented].filter(name => !KEYWORDS.has(parseLine(`${name} 1`)?.keyword ?? ''))).toEqual([]);
});

test.each([...SAMPLES.builtIn, ...SAMPLES.fallback, ...SAMPLES.reset])(
  '%s changes the route, and keeps the built-in client',
  async line => {
    const changed = await route(`Host localhost\n${asConfig(line)}`);
    expect(changed).not.toEqual(await route(line.split('|')[1] ?? ''));
    expect(reasons(changed.target)).toBe('');
  },
);

test.each([...SAMPLES.modifier, ...SAMPLES.noEffect])('%s changes nothing', async line => {
  expect(await route(line)).toEqual(await route(''));
});

const SESSION_ONLY = /^(DynamicForward|ForwardAgent|ForwardX11|LocalForward|RemoteForward|Tunnel) /;
test.each(SAMPLES.openssh)('%s selects OpenSSH, wherever it is set', async line => {
  const reason = `${keywordOf(line)} is set`;
  const words = line.split('|').flatMap(each => ['-o', each]);
  expect(reasons((await route(asConfig(line))).target)).toBe(reason);
  expect(reasons((await route('', { before: words, after: [] })).target)).toBe(reason);
  expect(reasons((await route('', { before: [], after: words })).target)).toBe(reason);
  expect(reasons((await route(`Host other\n${asConfig(line)}`)).target)).toBe('');
  const { jumps, target } = await route(`Host localhost\nProxyJump 127.0.0.1\nHost 127.0.0.1\n${asConfig(line)}`);
  expect([...jumps, target].map(reasons)).toEqual([SESSION_ONLY.test(line) ? '' : reason, '']);
});

test.each([
  ['-A', 'ForwardAgent is set'],
  ['-o ForwardAgent=no -A', 'ForwardAgent is set'],
  ['-A -a', ''],
  ['-o ForwardAgent=no', ''],
  ['-X', 'ForwardX11 is set'],
  ['-Y -x', ''],
  ['-K', 'GSSAPIDelegateCredentials is set'],
  ['-I /p.so', 'PKCS11Provider is set'],
  ['-o SmartcardDevice=/p.so', 'PKCS11Provider is set'],
  ['-o PKCS11Provider=none', ''],
  ['-L 1:a:2', 'LocalForward is set'],
  ['-R1:a:2', 'RemoteForward is set'],
  ['-D 1080', 'DynamicForward is set'],
  ['-w 0', 'Tunnel is set'],
  ['-c aes128-cbc', 'Ciphers allows no algorithm of the built-in client'],
  ['-m umac-64@openssh.com', 'MACs allows no algorithm of the built-in client'],
  ['-o KexAlgorithms=sntrup761x25519-sha512@openssh.com', 'KexAlgorithms allows no algorithm of the built-in client'],
  ['-o HostKeyAlgorithms=*-cert-*', 'HostKeyAlgorithms allows no algorithm of the built-in client'],
  ['-o PubkeyAcceptedKeyTypes=+ssh-rsa -o HostKeyAlgorithms=+ssh-rsa -C -tt -q', ''],
  ['-b localhost', 'BindAddress is a name'],
])('the arguments %s: %j', async (args, reason) => {
  expect(reasons((await route('', { before: [], after: args.split(' ') })).target)).toBe(reason);
});

test('the system configurations of Debian and RHEL keep the built-in client', async () => {
  const rhel = `GSSAPIAuthentication yes; ForwardX11Trusted yes; GSSAPIKexAlgorithms gss-curve25519-sha256-; RequiredRSASize 2048
    Ciphers aes256-gcm@openssh.com,chacha20-poly1305@openssh.com,aes256-ctr; MACs hmac-sha2-256-etm@openssh.com,umac-128@openssh.com
    KexAlgorithms mlkem768x25519-sha256,curve25519-sha256; CASignatureAlgorithms ssh-ed25519,rsa-sha2-256; SendEnv LANG LC_*; HashKnownHosts yes
    PubkeyAcceptedAlgorithms ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,ecdsa-sha2-nistp521,ssh-ed25519,rsa-sha2-256,rsa-sha2-512`;
  expect((await route(lines(rhel).join('\n'))).target).toMatchObject({
    openssh: { needs: [] },
    algorithms: { kex: ['curve25519-sha256'] },
  });
});

test.each([
  ['FutureFeature yes', 'futurefeature is set, which kplay does not know'],
  ['IgnoreUnknown Future*\nFutureFeature yes', 'futurefeature is set, which kplay does not know'],
  ['Host other\nFutureFeature yes', ''],
  ['Match version OpenSSH_10*\nPort 7', 'kplay cannot evaluate Match version'],
])('with a newer ssh, %j: %j', async (text, reason) => {
  const bin = tempFolder();
  writeFileSync(join(bin, 'ssh'), '#!/bin/sh\n[ "$1" = -G ] && echo hostname localhost\n', { mode: 0o755 });
  vi.stubEnv('PATH', bin);
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(reasons((await route(text)).target)).toBe(reason);
});

describe.runIf(canRunSshd)('against sshd', () => {
  test('keywords without effect, modifiers and those that kplay resets leave a task as it is with both clients', async () => {
    const sshd = await sshdWith([]);
    const config = ['IgnoreUnknown *', ...SAMPLES.noEffect, ...SAMPLES.modifier, ...SAMPLES.reset].join('\n');
    for (const connection of ['ssh', 'openssh'] as const) {
      const login = await logIn(sshd, { config, address: { connection, privateKeyFile: sshd.userKey } });
      const stdin = Buffer.alloc(100_000, '\na.\r');
      const { stdout, stderr } = await login.connection.run({ script: 'cat; echo "${SSH_TTY-none}" >&2', stdin });
      expect([stdout.equals(stdin), stderr.toString()]).toEqual([true, 'none\n']);
      expect(login.client).toMatch(connection === 'ssh' ? 'built-in' : 'OpenSSH');
    }
  });
});

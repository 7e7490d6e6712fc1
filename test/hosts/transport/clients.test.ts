import { execFileSync } from 'node:child_process';
import { copyFileSync, chmodSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { realClock } from '../../../src/app/clock.ts';
import { connector } from '../../../src/hosts/transport/connector.ts';
import { startFidoAgent } from './_fido.ts';
import { keygen } from './_keys.ts';
import { agentWith, authorize, logIn, type LoginOptions, newKey, publicKeyOf, scratchFile, sshdWith, withArgs } from './_logins.ts';
import { canUnshare, tempFolder } from './_shells.ts';
import { addressOf, canRunSshd, knownHostsOf, type Sshd, startSshd, writeKnownHosts } from './_sshd.ts';
import { PASSWORDS, withUsers } from './_users.ts';

const WITHOUT_SSH = { env: { PATH: '/nowhere' } };
const ca = join(tempFolder(), 'ca');
const TRUSTS_CA = `TrustedUserCAKeys ${ca}.pub`;
beforeAll(() => void keygen(ca));

/** Runs `work`, and counts the matching lines that it adds to sshd's log. */
const countInLog = async (sshd: Sshd, pattern: RegExp, work: () => Promise<unknown>): Promise<number> => {
  const from = sshd.log().length;
  await work();
  // The log arrives in order, so a later login marks its end.
  const marker = newKey(sshd);
  authorize(sshd, publicKeyOf(marker));
  await logIn(sshd, { address: { privateKeyFile: marker } });
  const fingerprint = execFileSync('ssh-keygen', ['-lf', marker], { encoding: 'utf8' }).split(' ')[1]!;
  await vi.waitFor(() => expect(sshd.log()).toContain(`ssh2: ED25519 ${fingerprint}`));
  return sshd.log().slice(from).match(pattern)?.length ?? 0;
};

describe.runIf(canRunSshd)('credentials', () => {
  let sshd: Sshd;
  beforeAll(async () => {
    sshd = await startSshd({ config: [TRUSTS_CA] });
  });
  afterAll(() => sshd.stop());
  const keyInFormat = (passphrase: string, ...options: readonly string[]): string => {
    const file = scratchFile(sshd);
    execFileSync('ssh-keygen', ['-q', '-N', passphrase, '-f', file, ...options]);
    authorize(sshd, publicKeyOf(file));
    return file;
  };

  test.each<[string, RegExp, () => LoginOptions | Promise<LoginOptions>]>([
    ['a plain key', /^built-in$/, () => ({ address: { privateKeyFile: sshd.userKey } })],
    ['a certificate next to the key', /-cert.pub is a certificate/, () => ({ address: { privateKeyFile: newKey(sshd, ca) } })],
    ['a certificate next to IdentityFile', /-cert.pub is a certificate/, () => ({ config: `IdentityFile ${newKey(sshd, ca)}` })],
    [
      'CertificateFile',
      /CertificateFile is set/,
      () => {
        const key = newKey(sshd, ca);
        renameSync(`${key}-cert.pub`, `${key}.crt`);
        return { address: { privateKeyFile: key, ...withArgs('-o', `CertificateFile=${key}.crt`) } };
      },
    ],
    [
      'a certificate in the agent only',
      /agent holds a certificate/,
      async () => ({ agentSocket: await agentWith(sshd, newKey(sshd, ca)) }),
    ],
    [
      'a certificate in IdentityAgent, after a key that is rejected',
      /agent holds a key of type ssh-ed25519-cert/,
      async () => ({ config: `IdentityAgent ${await agentWith(sshd, newKey(sshd, ca))}`, address: { privateKeyFile: newKey(sshd) } }),
    ],
    [
      'a FIDO key in the agent',
      /agent holds a key of type sk-ssh-ed25519/,
      async () => {
        const agentSocket = scratchFile(sshd);
        authorize(sshd, await startFidoAgent(agentSocket));
        return { agentSocket };
      },
    ],
    ['a PKCS#8 key', /cannot read/, () => ({ address: { privateKeyFile: keyInFormat('', '-t', 'ecdsa', '-m', 'PKCS8') } })],
    [
      'a PKCS#8 key with a passphrase in the inventory',
      /cannot read/,
      () => ({ address: { privateKeyFile: keyInFormat('sesame', '-t', 'ecdsa', '-m', 'PKCS8'), passphrase: 'sesame' } }),
    ],
    [
      'a key in another cipher, whose passphrase is asked for once',
      /cannot read/,
      () => {
        const answers = ['sesame'];
        const privateKeyFile = keyInFormat('sesame', '-t', 'ed25519', '-a', '1', '-Z', 'chacha20-poly1305@openssh.com');
        return { address: { privateKeyFile }, askPassphrase: async () => answers.shift() };
      },
    ],
    [
      "a passphrase from the user's SSH_ASKPASS",
      /cannot read/,
      () => {
        const program = scratchFile(sshd);
        writeFileSync(program, '#!/bin/sh\necho sesame\n', { mode: 0o755 });
        return {
          address: { privateKeyFile: keyInFormat('sesame', '-t', 'ed25519', '-a', '1') },
          env: { PATH: process.env['PATH'], SSH_ASKPASS: program },
        };
      },
    ],
    [
      'a password that is the passphrase (sshpass_prompt)',
      /the password is for the prompt/,
      () => ({
        address: { privateKeyFile: keyInFormat('sesame', '-t', 'ed25519', '-a', '1'), password: 'sesame', passwordPrompt: 'passphrase' },
      }),
    ],
  ])('%s', async (_name, client, options) => {
    const login = await logIn(sshd, await options());
    expect([await login.run('id -un'), login.client]).toEqual(['root', expect.stringMatching(client)]);
  });

  const SOFTHSM = '/usr/lib/softhsm/libsofthsm2.so';
  test.runIf(existsSync(SOFTHSM))('a PKCS#11 token, whose PIN is the password or is typed', async () => {
    const [tokens, config, key] = [tempFolder(), scratchFile(sshd), keyInFormat('', '-t', 'rsa', '-b', '2048', '-m', 'PKCS8')];
    writeFileSync(config, `directories.tokendir = ${tokens}\n`);
    const env = { PATH: process.env['PATH'], SOFTHSM2_CONF: config };
    execFileSync('softhsm2-util', '--init-token --free --label card --pin 1234 --so-pin 4321'.split(' '), { env });
    execFileSync('softhsm2-util', ['--import', key, ...'--token card --label key --id 01 --pin 1234'.split(' ')], { env });
    const address = withArgs('-I', SOFTHSM);
    expect(
      await (await logIn(sshd, { env, address: { ...address, password: '1234', passwordPrompt: 'Enter PIN for ' } })).run('id -un'),
    ).toBe('root');
    expect(await (await logIn(sshd, { env, address, ask: async () => '1234' })).run('id -un')).toBe('root');
  });

  test.each([
    [['-n', 'root', '-V', '20200101:20200102'], /-cert.pub expired at 2020-01-0/],
    [['-n', 'root', '-V', '+1d:+2d'], /is not valid before/],
    [['-n', 'alice,bob'], /has the principals alice, bob, not root/],
  ])('a certificate that is rejected is explained: %j', async (options, message) => {
    const failed = logIn(sshd, { address: { privateKeyFile: newKey(sshd, ca, options) } });
    await expect(failed).rejects.toMatchObject({ code: 'E_AUTH', message: expect.stringMatching(message) });
  });

  test('a certificate of another CA is explained, also in the agent', async () => {
    const failed = logIn(sshd, { agentSocket: await agentWith(sshd, newKey(sshd, newKey(sshd))) });
    await expect(failed).rejects.toMatchObject({
      code: 'E_AUTH',
      message: expect.stringMatching(/in the agent is valid for root.*its CA, ED25519 SHA256:/),
    });
  });

  test('a key that is rejected is not offered again by OpenSSH', async () => {
    const key = newKey(sshd);
    const options = { config: 'GSSAPIAuthentication yes', address: { privateKeyFile: key }, agentSocket: await agentWith(sshd, key) };
    expect(await countInLog(sshd, /Failed publickey/g, () => expect(logIn(sshd, options)).rejects.toMatchObject({ code: 'E_AUTH' }))).toBe(
      1,
    );
  });

  test('PubkeyAuthentication and RequiredRSASize keep a key from being offered', async () => {
    const address = { privateKeyFile: keyInFormat('', '-t', 'rsa', '-b', '1024') };
    for (const config of ['PubkeyAuthentication no', 'RequiredRSASize 1025'])
      await expect(logIn(sshd, { config, address })).rejects.toMatchObject({ code: 'E_AUTH' });
    expect((await logIn(sshd, { config: 'RequiredRSASize 1024', address })).client).toBe('built-in');
  });

  test('without OpenSSH, an optional feature is a warning, and a required one an error', async () => {
    const options = { ...WITHOUT_SSH, address: { privateKeyFile: sshd.userKey } };
    expect(await logIn(sshd, { ...options, config: 'ForwardAgent /agent' })).toMatchObject({
      client: 'built-in',
      warnings: [expect.stringContaining('ForwardAgent is set, but ssh is not installed')],
    });
    await expect(logIn(sshd, { ...options, config: 'RevokedHostKeys /dev/null' })).rejects.toThrow(/needs OpenSSH because RevokedHostKeys/);
  });

  test('a key file that only the built-in client accepts still logs in, with a warning', async () => {
    const privateKeyFile = keyInFormat('', '-t', 'ed25519');
    chmodSync(privateKeyFile, 0o644);
    const login = await logIn(sshd, { config: 'ForwardAgent /agent', address: { privateKeyFile } });
    expect(login).toMatchObject({ client: 'built-in', warnings: [expect.stringContaining('bad permissions')] });
  });

  test('ssh_executable is run with the host and the command last, with or without connection sharing', async () => {
    for (const sharing of ['', '-o ControlPath=none']) {
      const sshExecutable = scratchFile(sshd);
      const script = `#!/bin/bash\necho "\${@: -2:1}" >>"$0.log"\nssh ${sharing} -i ${sshd.userKey} "$@"\n`;
      writeFileSync(sshExecutable, script, { mode: 0o755 });
      const login = await logIn(sshd, { address: { sshExecutable } });
      expect((await login.connection.run({ script: 'echo aside', aside: true })).stdout.toString()).toBe('aside\n');
      expect(readFileSync(`${sshExecutable}.log`, 'utf8')).toBe('127.0.0.1\n127.0.0.1\n');
    }
    await expect(logIn(sshd, { address: { sshExecutable: '/nowhere/ssh' } })).rejects.toThrow('/nowhere/ssh is not installed');
  });

  test('both clients read the files in $HOME', async () => {
    const home = tempFolder();
    mkdirSync(join(home, '.ssh'));
    const key = newKey(sshd, ca);
    for (const suffix of ['', '-cert.pub']) copyFileSync(key + suffix, join(home, `.ssh/id_ed25519${suffix}`));
    writeFileSync(join(home, '.ssh/known_hosts'), knownHostsOf(sshd));
    writeFileSync(join(home, '.ssh/config'), `Host web\nHostName 127.0.0.1\nPort ${sshd.port}\n`, { mode: 0o600 });
    const hosts = connector({ clock: realClock, hostKeyPolicy: 'strict', keepaliveMs: 0, home });
    const connection = await hosts.connect({ name: 'web', connection: 'ssh', host: 'web', user: 'root', timeoutMs: 10_000 });
    onTestFinished(() => connection.close());
    expect((await connection.run({ script: 'id -un' })).stdout.toString()).toBe('root\n');
  });

  test("the user's master connection is used if no credential works, and stays open", async () => {
    const [key, socket] = [newKey(sshd, ca), scratchFile(sshd)];
    const known = `UserKnownHostsFile=${writeKnownHosts(sshd.dir, knownHostsOf(sshd))}`;
    const ssh = (...args: readonly string[]): unknown =>
      execFileSync('ssh', ['-F', 'none', '-S', socket, '-o', known, '-p', String(sshd.port), ...args, 'root@127.0.0.1'], {
        stdio: 'ignore',
      });
    ssh('-MNf', '-i', key);
    onTestFinished(() => void ssh('-O', 'exit'));
    rmSync(key);
    const login = await logIn(sshd, { config: `ControlPath ${socket}` });
    expect([await login.run('id -un'), login.client]).toEqual(['root', expect.stringContaining('ControlPath')]);
    await login.connection.close();
    ssh('-O', 'check');
  });

  describe('jump hosts', () => {
    const jumps = (...all: readonly Sshd[]): string => all.map(({ port }) => `root@127.0.0.1:${port}`).join(',');

    test('log in with certificates, and their host keys follow the policy', async () => {
      const [first, second] = await Promise.all([sshdWith([TRUSTS_CA]), sshdWith([TRUSTS_CA])]);
      const options = { config: `IdentityFile ${newKey(sshd, ca)}`, address: withArgs('-J', jumps(first, second)) };
      await expect(logIn(sshd, { ...options, via: [second] })).rejects.toMatchObject({ code: 'E_HOST_KEY' });
      const file = writeKnownHosts(sshd.dir, '');
      const login = await logIn(sshd, { ...options, knownHostsFiles: [file], hostKeyPolicy: 'accept-new' });
      expect(await login.run('id -un')).toBe('root');
      for (const { port } of [first, second, sshd]) expect(readFileSync(file, 'utf8')).toContain(`[127.0.0.1]:${port} `);
      // ssh itself accepts a changed key with this setting.
      const changed = { ...first, hostKeys: second.hostKeys };
      const lax = { ...options, config: `${options.config}\nStrictHostKeyChecking no`, via: [changed, second] };
      await expect(logIn(sshd, lax)).rejects.toMatchObject({ code: 'E_HOST_KEY' });
    });

    test('that the built-in client cannot negotiate with fall back', async () => {
      const jump = await sshdWith(['KexAlgorithms sntrup761x25519-sha512@openssh.com']);
      const login = await logIn(sshd, {
        config: `IdentityFile ${jump.userKey}`,
        via: [jump],
        address: { privateKeyFile: sshd.userKey, ...withArgs('-J', jumps(jump)) },
      });
      expect([await login.run('id -un'), login.client]).toEqual(['root', expect.stringContaining('no algorithm in common')]);
    });
  });
});

describe.runIf(canRunSshd)('algorithms', () => {
  test.each([
    ['KexAlgorithms sntrup761x25519-sha512@openssh.com', '', /^OpenSSH, because web1 has no algorithm in common/],
    ['KexAlgorithms diffie-hellman-group14-sha1', 'KexAlgorithms +diffie-hellman-group14-sha1', /no algorithm in common/],
    ['Ciphers aes128-cbc', 'Ciphers +aes128-cbc', /no algorithm in common/],
    ['Ciphers 3des-cbc', 'Ciphers 3des-cbc', /Ciphers allows no algorithm/],
    ['Ciphers aes128-ctr\nMACs umac-128-etm@openssh.com', '', /no algorithm in common/],
    ['Ciphers chacha20-poly1305@openssh.com', 'Ciphers -aes*', /^built-in$/],
  ])('a host with only %j is reached with %j', async (server, config, client) => {
    const sshd = await sshdWith([server]);
    const login = await logIn(sshd, { config, address: { privateKeyFile: sshd.userKey } });
    expect([await login.run('id -un'), login.client]).toEqual(['root', expect.stringMatching(client)]);
  });

  test.each([
    ['KexAlgorithms diffie-hellman-group1-sha1', ''],
    ['Ciphers aes128-ctr', 'Ciphers -aes128-*'],
    ['KexAlgorithms ecdh-sha2-nistp256', 'KexAlgorithms curve25519-sha256'],
    ['Ciphers aes128-ctr\nMACs hmac-sha1', 'MACs hmac-sha2-512'],
    ['HostKeyAlgorithms ecdsa-sha2-nistp256', 'HostKeyAlgorithms ssh-ed25519'],
  ])('a host with only %j is refused with %j, as by ssh', async (server, config) => {
    const sshd = await sshdWith([server]);
    const failed = logIn(sshd, { config, address: { privateKeyFile: sshd.userKey } });
    await expect(failed).rejects.toMatchObject({ code: 'E_CONNECT', message: expect.stringContaining('Their offer') });
  });

  test('without OpenSSH, the error says to install it', async () => {
    const sshd = await sshdWith(['KexAlgorithms sntrup761x25519-sha512@openssh.com']);
    await expect(logIn(sshd, WITHOUT_SSH)).rejects.toMatchObject({ code: 'E_CONNECT', hint: expect.stringContaining('openssh-client') });
  });
});

describe.runIf(canRunSshd)('host keys', () => {
  test('are checked as strictly after a fallback', async () => {
    const sshd = await sshdWith(['KexAlgorithms sntrup761x25519-sha512@openssh.com']);
    const other = `[127.0.0.1]:${sshd.port} ${publicKeyOf(newKey(sshd))}\n`;
    const revoked = `${knownHostsOf(sshd)}@revoked * ${sshd.hostKeys.ed25519}\n@revoked * ${sshd.hostKeys.ecdsa}\n`;
    for (const [text, hostKeyPolicy, config] of [
      ['', 'strict', ''],
      [other, 'accept-new', ''],
      [other, 'strict', 'StrictHostKeyChecking no'],
      [revoked, 'accept-new', ''],
    ] as const) {
      const knownHostsFiles = [writeKnownHosts(sshd.dir, text)];
      const failed = logIn(sshd, { config, knownHostsFiles, hostKeyPolicy, address: { privateKeyFile: sshd.userKey } });
      await expect(failed).rejects.toMatchObject({ code: 'E_HOST_KEY' });
    }
    expect(sshd.log()).not.toContain('Accepted');
  });

  test('that the built-in client rejects cause no fallback', async () => {
    const sshd = await sshdWith(['GSSAPIAuthentication yes']);
    const knownHostsFiles = [writeKnownHosts(sshd.dir, `[127.0.0.1]:${sshd.port} ${publicKeyOf(newKey(sshd))}\n`)];
    const login = (): Promise<unknown> =>
      logIn(sshd, { config: 'GSSAPIAuthentication yes', knownHostsFiles, address: { privateKeyFile: sshd.userKey } });
    // The second connection is that of countInLog.
    expect(await countInLog(sshd, /Connection from/g, () => expect(login()).rejects.toThrow('has changed'))).toBe(2);
  });

  test('may come from KnownHostsCommand, or go unchecked for one host', async () => {
    const sshd = await sshdWith([]);
    const { privateKeyFile = '' } = addressOf(sshd);
    const empty = { knownHostsFiles: [writeKnownHosts(sshd.dir, '')] };
    const config = `KnownHostsCommand /bin/cat ${writeKnownHosts(sshd.dir, knownHostsOf(sshd))}`;
    expect((await logIn(sshd, { ...empty, config, address: { privateKeyFile } })).client).toContain('KnownHostsCommand');
    expect((await logIn(sshd, { ...empty, address: { privateKeyFile, hostKeyChecking: false } })).client).toBe('built-in');
    const checked = logIn(sshd, { ...empty, hostKeyPolicy: 'off', address: { privateKeyFile, hostKeyChecking: true } });
    await expect(checked).rejects.toMatchObject({ code: 'E_HOST_KEY' });
  });
});

describe.runIf(canRunSshd && canUnshare)('passwords', () => {
  let sshd: Sshd;
  beforeAll(async () => {
    const steps = { free: 'publickey,password', app: 'password,publickey' };
    const matches = Object.entries(steps).map(([user, methods]) => `Match User ${user}\nAuthenticationMethods ${methods}`);
    const included = join(tempFolder(), 'steps');
    writeFileSync(included, matches.join('\n'));
    const config = [TRUSTS_CA, 'PasswordAuthentication yes', 'GSSAPIAuthentication yes', `Include ${included}`];
    sshd = await startSshd({ under: withUsers(), config });
    chmodSync(sshd.dir, 0o755);
  });
  afterAll(() => sshd.stop());

  test('log in through OpenSSH, and are in no file, argument or environment', async () => {
    const login = await logIn(sshd, { address: { connection: 'openssh', user: 'ops', password: PASSWORDS.ops } });
    expect(await login.run('id -un')).toBe('ops');
    const search = 'grep -lsFf - /proc/[0-9]*/cmdline /proc/[0-9]*/environ /tmp/kplay-ssh-*/[al]* "${TMPDIR:-/tmp}"/kplay-ssh-*/[al]* || :';
    expect(execFileSync('sh', ['-c', search], { input: PASSWORDS.ops, encoding: 'utf8' })).toBe('');
  });

  test.each<[string, LoginOptions]>([
    ['the built-in client', {}],
    ['OpenSSH', { config: 'ForwardAgent /agent' }],
    ['a fallback for GSSAPI', { config: 'GSSAPIAuthentication yes' }],
  ])('a wrong one is sent once by %s', async (_client, options) => {
    const failed = (): Promise<void> =>
      expect(logIn(sshd, { ...options, address: { user: 'ops', password: 'wrong' } })).rejects.toMatchObject({
        code: 'E_AUTH',
        hint: expect.stringContaining('Check the password'),
      });
    expect(await countInLog(sshd, /Failed password/g, failed)).toBe(1);
  });

  test('are not sent if the configuration forbids it', async () => {
    for (const config of ['PasswordAuthentication no', 'PreferredAuthentications publickey'])
      await expect(logIn(sshd, { config, address: { user: 'ops', password: PASSWORDS.ops } })).rejects.toMatchObject({ code: 'E_AUTH' });
  });

  test.each<[string, 'free' | 'app', RegExp, () => Promise<LoginOptions>]>([
    ['a key, then a password', 'free', /^built-in$/, async () => ({ config: `IdentityFile ${sshd.userKey}` })],
    ['the agent, then a password', 'free', /^built-in$/, async () => ({ agentSocket: await agentWith(sshd, sshd.userKey) })],
    ['a certificate, then a password', 'free', /certificate/, async () => ({ config: `IdentityFile ${newKey(sshd, ca, ['-n', 'free'])}` })],
    ['a password, then a key', 'app', /several authentication steps/, async () => ({ config: `IdentityFile ${sshd.userKey}` })],
  ])('%s', async (_steps, user, client, options) => {
    const login = await logIn(sshd, { ...(await options()), address: { user, password: PASSWORDS[user] } });
    expect([await login.run('id -un'), login.client]).toEqual([user, expect.stringMatching(client)]);
  });

  test('a missing second step is named', async () => {
    const failed = logIn(sshd, { address: { user: 'free', privateKeyFile: sshd.userKey } });
    await expect(failed).rejects.toMatchObject({ code: 'E_AUTH', hint: expect.stringContaining('requires another: password') });
  });

  test('a jump host never gets the password of the target', async () => {
    const address = { user: 'ops', password: PASSWORDS.ops, ...withArgs('-J', `free@127.0.0.1:${sshd.port}`) };
    const config = `Match user free\nIdentityFile ${sshd.userKey}`;
    await expect(logIn(sshd, { config, address: { ...address, connection: 'openssh' } })).rejects.toThrow('there is no terminal');
    const ask = vi.fn(async (_prompt: string) => PASSWORDS.free);
    expect(await (await logIn(sshd, { config, address, ask })).run('id -un')).toBe('ops');
    expect(ask.mock.calls).toEqual([["free@127.0.0.1's password: "]]);
  });
});

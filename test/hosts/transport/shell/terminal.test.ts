import { randomBytes } from 'node:crypto';
import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Become, Connection } from '../../../../src/model/session.ts';
import { cached } from '../../../../src/hosts/shell/script-cache.ts';
import { sh } from '../../../../src/hosts/shell/sh.ts';
import { isE2e } from '../../../setup/e2e.ts';
import { canUnshare, connectBy, tempFolder } from '../_shells.ts';
import { addressOf, canRunSshd, connectorTo, type Sshd, startSshd } from '../_sshd.ts';
import { PASSWORDS, withUsers } from '../_users.ts';

type Login = 'ops' | 'free';
const tools = tempFolder();
chmodSync(tools, 0o755);
writeFileSync(join(tools, 'wrapper'), '#!/bin/sh\necho a greeting\nexec sudo "$@"\n', { mode: 0o755 });

/** Each form is tried by a login user who needs a password for sudo, and by one who does not. */
const FORMS: readonly Become[] = [
  { method: 'sudo', user: 'root' },
  { method: 'sudo', user: 'app', flags: '-i' },
  { method: 'su', user: 'app', exe: 'sudo su -' },
  ...(isE2e
    ? ([
        { method: 'sudo', user: 'app' },
        { method: 'sudo', user: 'app', flags: '-s' },
        { method: 'sudo', user: 'app', flags: '-HEn' },
        { method: 'sudo', user: 'app', flags: '--login -H -S -n' },
        { method: 'sudo', user: 'app', flags: '' },
        { method: 'sudo', user: 'root', exe: '/usr/bin/sudo' },
        { method: 'sudo', user: 'root', exe: 'LC_ALL=C sudo' },
        { method: 'sudo', user: 'app', exe: join(tools, 'wrapper') },
        { method: 'sudo', user: 'app', exe: join(tools, 'wrapper'), flags: '-H' },
        { method: 'su', user: 'app', exe: 'sudo -S su', flags: '-s /bin/sh' },
        { method: 'su', user: 'app', exe: 'sudo -p "Password: " su -' },
      ] as const)
    : []),
];
const DEFAULTS = isE2e ? ['!requiretty', 'requiretty', 'requiretty,use_pty'] : ['requiretty,use_pty'];
const BYTES = Buffer.concat([Buffer.from('\r\n\n~.\x03\x04\x1a\0'), randomBytes(300_000)]);

describe.runIf(canRunSshd && canUnshare).each(DEFAULTS)('with Defaults %s', defaults => {
  const under = [...withUsers(), '/bin/sh', '-c', sh`echo ${`Defaults ${defaults}`} >/etc/sudoers.d/test; exec "$@"`, 'sh'];
  let sshd: Sshd;
  beforeAll(async () => {
    sshd = await startSshd({ under });
    chmodSync(sshd.dir, 0o755);
  });
  afterAll(() => sshd.stop());
  const connect = (connection: 'ssh' | 'openssh' | 'local', user: Login): Promise<Connection> =>
    connection === 'local'
      ? connectBy(command => [...under, 'setpriv', '--reuid', user, '--regid', user, '--init-groups', '/bin/sh', '-c', command])
      : connectorTo([sshd]).connect(addressOf(sshd, { user, connection }));

  test.each((['ssh', 'openssh', 'local'] as const).flatMap(type => (['ops', 'free'] as const).map(user => [type, user] as const)))(
    'over %s, %s becomes another user in every form, and data stays intact',
    { timeout: 120_000 },
    async (type, user) => {
      for (const form of FORMS) {
        const connection = await connect(type, user);
        const become = { ...form, ...(user === 'ops' && { password: PASSWORDS.ops }) };
        const { rc, stdout, stderr } = await connection.run({ script: 'cat; id -un >&2; exit 3', stdin: BYTES, become });
        expect([form, rc, stdout.equals(BYTES), stderr.toString()]).toEqual([form, 3, true, `${form.user}\n`]);
        for (const _time of ['sent', 'stored'])
          expect((await connection.run({ script: cached('echo text'), become })).stdout.toString()).toBe('text\n');
        await connection.close();
      }
    },
  );

  test.each<[Become, RegExp]>([
    [{ method: 'sudo', user: 'root' }, /requires a password/],
    [{ method: 'su', user: 'app', exe: 'sudo su -' }, /requires a password/],
    [{ method: 'su', user: 'app', exe: 'sudo su -', password: 'wrong' }, /not accepted/],
    [{ method: 'sudo', user: 'root', exe: '/no/sudo' }, /\/no\/sudo: not found/],
  ])('%j fails with the cause', async (become, message) => {
    const connection = await connect('ssh', 'ops');
    await expect(connection.run({ script: 'true', become })).rejects.toMatchObject({ message: expect.stringMatching(message) });
    await connection.close();
  });

  test('a command that times out is killed, and the shell goes on', async () => {
    const connection = await connect('ssh', 'free');
    const become: Become = { method: 'sudo', user: 'root' };
    await expect(connection.run({ script: 'sleep 1000', become, timeoutMs: 200 })).rejects.toMatchObject({ code: 'E_TIMEOUT' });
    expect((await connection.run({ script: 'id -un', become })).stdout.toString()).toBe('root\n');
    await connection.close();
  });
});

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { containerdConfig } from '../../../src/tasks/cluster/containerd_config.ts';
import { containerdHosts } from '../../../src/tasks/cluster/containerd_hosts.ts';
import { folder } from '../../cli/_kplay.ts';
import { runOnce, shells } from '../../tasks/_converge.ts';
import { LOGIN, newCertificate } from './_servers.ts';

test.for(shells)("$name: the user's config.toml is backed up once, and files with passwords are private", async shell => {
  const mine = '# mine\nroot = "/data/containerd"\n';
  const directory = folder({ 'config.toml': mine });
  const [path, proxy_file] = [join(directory, 'config.toml'), join(directory, 'unit.d/proxy.conf')];
  const run = (sources: object, sandbox_image = 'pause:1') =>
    runOnce(containerdConfig, { path, proxy_file, sandbox_image, sources }, { shell });
  const sources = { logins: { 'r.example': LOGIN }, proxy: 'http://u:wörd@p.example' };
  const { changes } = await run(sources);
  expect(JSON.stringify(changes)).not.toContain('wörd');
  expect([path, proxy_file].map(file => statSync(file).mode & 0o777)).toEqual([0o600, 0o600]);
  expect((await run(sources)).changes).toEqual([]);

  expect((await run({}, 'pause:2')).changes).toHaveLength(2);
  expect([existsSync(proxy_file), statSync(path).mode & 0o777]).toEqual([false, 0o600]);
  expect(readFileSync(path, 'utf8')).toContain('root = "/data/containerd"');
  const backups = readdirSync(directory).filter(name => name.endsWith('~'));
  expect(backups.map(name => readFileSync(join(directory, name), 'utf8'))).toEqual([mine]);
});

test.for(shells)("$name: hosts.toml files come and go with the mirror, and the user's are kept or backed up", async shell => {
  const { cert, key } = newCertificate();
  const ca = join(folder({ 'ca.pem': key + cert }), 'ca.pem');
  const directory = folder({ 'ghcr.io/hosts.toml': '# a', 'own.example/hosts.toml': '# b', 'docker.io/hosts.toml': '# c' });
  const run = (sources: object) =>
    runOnce(containerdHosts, { directory, images: ['own.example/app:1'], except: ['docker.io'], sources }, { shell });
  const contents = (): readonly string[] =>
    readdirSync(directory, { recursive: true, withFileTypes: true })
      .filter(entry => entry.isFile())
      .map(entry => readFileSync(join(entry.parentPath, entry.name), 'utf8'))
      .toSorted();
  const sources = { mirror: 'https://m.example', ca };
  await run(sources);
  expect(readFileSync(join(directory, 'ghcr.io/hosts.toml'), 'utf8')).toContain('https://m.example/v2/ghcr.io');
  expect(readFileSync(join(directory, 'kplay-ca.crt'), 'utf8')).toBe(cert);
  expect((await run(sources)).changes).toEqual([]);
  await run({});
  expect(contents()).toEqual(['# a', '# b', '# c']);
});

import { expect, test } from 'vitest';
import { oracleBin } from '../../ansible/yaml/_oracle.ts';
import { folder, kplay } from '../../cli/_kplay.ts';

const playbook = (module: string, args: object): string =>
  folder({ 'p.yml': JSON.stringify([{ hosts: 'localhost', gather_facts: false, tasks: [{ [module]: args, check_mode: true }] }]) });

test.for([
  ['a URL in deb', 'apt', { deb: "{{ 'http://127.0.0.1:1/a.deb' }}" }],
  ['the wildcard in the package name lib*', 'package', { name: ['a', 'lib*'] }],
  ['the PPA ppa:a/b', 'apt_repository', { repo: 'ppa:a/b' }],
  ['manager rpm', 'package_facts', { manager: 'RPM' }],
  ['an FTP URL', 'get_url', { url: 'ftp://127.0.0.1:1/a', dest: 'a' }],
  ['use_gssapi', 'uri', { url: 'http://127.0.0.1:1/', use_gssapi: true }],
  ['use: runit', 'service', { name: 'a', state: 'started', use: 'runit' }],
  ['state=drained with the host name web', 'wait_for', { host: 'web', port: 1, state: 'drained' }],
] as const)('%s fails by name without Ansible', async ([feature, module, args]) => {
  const { code, stdout } = await kplay(playbook(module, args), ['run', 'p.yml'], { PATH: '/usr/bin:/bin' });
  expect(stdout).toContain(`${feature} is not supported by kplay's own ${module} module`);
  expect(code).toBe(2);
});

test.runIf(oracleBin)("Ansible's module runs such a task, even if the value comes from a template", async () => {
  const project = playbook('get_url', { url: "{{ 'ftp' }}://127.0.0.1:1/a", dest: 'a' });
  const { stdout } = await kplay(project, ['run', 'p.yml'], { PATH: `${oracleBin}:/usr/bin:/bin` });
  expect(stdout).toMatch(/urlopen error.*Connection refused/);
});

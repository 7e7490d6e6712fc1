import { chmodSync, existsSync, globSync, lstatSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { kplayHere } from './_in-process.ts';
import { folder } from './_kplay.ts';

const pem = (...bodies: readonly string[]): string =>
  bodies.map(body => `-----BEGIN CERTIFICATE-----\n${body}\n-----END CERTIFICATE-----\n`).join('');
const KEY = btoa('the private key');
const adminConf = (name: string, ca = pem(name)): string => `apiVersion: v1
kind: Config
clusters: [{name: ${name}, cluster: {server: "https://10.0.0.100:8443", certificate-authority-data: ${btoa(ca)}}}]
users: [{name: kubernetes-admin, user: {client-certificate-data: Y2VydA==, client-key-data: ${KEY}, exec: {command: rm}}}]
contexts: [{name: kubernetes-admin@${name}, context: {cluster: ${name}, user: kubernetes-admin}}]
current-context: kubernetes-admin@${name}
`;
const CONTEXT = 'kubernetes-admin@prod';
const PROD = {
  cluster: { name: 'prod', cluster: { server: 'https://10.0.0.100:8443', 'certificate-authority-data': btoa(pem('prod')) } },
  user: { name: CONTEXT, user: { 'client-certificate-data': 'Y2VydA==', 'client-key-data': KEY } },
  context: { name: CONTEXT, context: { cluster: 'prod', user: CONTEXT } },
};
const ALONE = { apiVersion: 'v1', kind: 'Config', clusters: [PROD.cluster], users: [PROD.user], contexts: [PROD.context] };

/** Control plane nodes a and b on this machine, each with a directory of its name as /etc/kubernetes. */
const cluster = (files: Readonly<Record<string, string>> = { 'a/admin.conf': adminConf('prod') }) => {
  const dir = folder({
    hosts: '[masters]\na\nb\n[all:vars]\nansible_connection=local\nkube_dir={{ inventory_dir }}/{{ inventory_hostname }}\n',
    ...files,
  });
  const env: NodeJS.ProcessEnv = { PATH: process.env['PATH'], HOME: dir };
  return {
    dir,
    env,
    kubeconfig: (...args: readonly string[]) => kplayHere(dir, ['kubeconfig', '-i', 'hosts', ...args], env),
    read: (file = '.kube/config') => readFileSync(join(dir, file), 'utf8'),
  };
};
const withConfig = (config: string, more = {}) => cluster({ 'a/admin.conf': adminConf('prod'), '.kube/config': config, ...more });

test('prints the kubeconfig alone, with names by cluster, and writes no file', async () => {
  const { dir, kubeconfig } = cluster();
  const { code, stdout, stderr } = await kubeconfig();
  expect([code, parse(stdout), stderr]).toEqual([0, { ...ALONE, 'current-context': CONTEXT }, '']);
  expect(globSync(['*', '.*'], { cwd: dir }).toSorted()).toEqual(['a', 'hosts']);
});

test('takes the next node, the server of the inventory and the name of the command line', async () => {
  const { kubeconfig } = cluster({ 'a/admin.conf': `key: "${KEY}`, 'b/admin.conf': adminConf('kubernetes') });
  const { stdout, stderr } = await kubeconfig('-e', 'kube_server=https://api.example:6443', '--name', 'no');
  expect(parse(stdout, { version: '1.1' })).toMatchObject({
    clusters: [{ name: 'no', cluster: { server: 'https://api.example:6443' } }],
    contexts: [{ context: { cluster: 'no', user: 'kubernetes-admin@no' } }],
  });
  expect(stderr).toContain('skipped a');
  expect(stderr).not.toContain(KEY);
});

test.for([
  [[], /the cluster does not exist yet\n {2}a: .*admin.conf does not exist\n {2}b: .*site.yaml/s],
  [['-e', 'ansible_connection=ssh ansible_host=127.0.0.1 ansible_port=1'], /cannot read the kubeconfig from any.*\n {2}a: .*\n {2}b: /],
  [['--limit', 'localhost'], /no control plane node/],
] as const)('without a cluster, %j prints only why', async ([args, why]) => {
  expect(await cluster({}).kubeconfig(...args)).toEqual({ code: 1, stdout: '', stderr: expect.stringMatching(why) });
});

test('--merge creates a private file, adds a second cluster, and changes nothing the second time', async () => {
  const { dir, kubeconfig, read } = cluster({ 'a/admin.conf': adminConf('prod'), 'b/admin.conf': adminConf('test') });
  expect(await kubeconfig('--merge')).toEqual({ code: 0, stdout: '', stderr: expect.stringContaining('It is the current context') });
  expect(parse(read())).toEqual({ ...ALONE, 'current-context': CONTEXT });
  expect(['.kube', '.kube/config'].map(path => statSync(join(dir, path)).mode & 0o777)).toEqual([0o700, 0o600]);
  expect((await kubeconfig('--merge', '--limit', 'b')).stderr).toContain('kubectl config use-context kubernetes-admin@test');
  const both = read();
  expect(parse(both)).toMatchObject({ 'current-context': CONTEXT, users: [PROD.user, { name: 'kubernetes-admin@test' }] });
  await kubeconfig('--merge');
  expect([read(), globSync(['*', '.*'], { cwd: join(dir, '.kube') })]).toEqual([both, ['config']]);
});

test('--merge updates its entries and keeps all else, also during a CA rotation', async () => {
  const { dir, kubeconfig, read } = withConfig(
    `# mine
preferences: {colors: yes}
current-context: work
clusters:
- {name: work, cluster: {server: https://work, future: 0123}}
- {name: prod, note: kept, cluster: {server: https://old, certificate-authority: ca.crt, proxy-url: socks5://localhost:1080}}
users: null
contexts:
- {name: ${CONTEXT}, context: {cluster: prod, user: kubernetes-admin, namespace: shop}}
`,
    { '.kube/ca.crt': pem('old', 'prod') },
  );
  chmodSync(join(dir, '.kube/config'), 0o644);
  expect((await kubeconfig('--merge')).code).toBe(0);
  expect(read()).toMatch(/^# mine\n.*colors: yes.*future: 0123/s);
  expect(parse(read())).toEqual({
    preferences: { colors: 'yes' },
    'current-context': 'work',
    clusters: [
      { name: 'work', cluster: { server: 'https://work', future: 123 } },
      { name: 'prod', note: 'kept', cluster: { ...PROD.cluster.cluster, 'proxy-url': 'socks5://localhost:1080' } },
    ],
    users: [PROD.user],
    contexts: [{ name: CONTEXT, context: { ...PROD.context.context, namespace: 'shop' } }],
  });
  expect(statSync(join(dir, '.kube/config')).mode & 0o777).toBe(0o600);
});

test('--merge keeps JSON as JSON', async () => {
  const { kubeconfig, read } = withConfig('{"apiVersion": "v1", "kind": "Config", "clusters": [], "current-context": ""}');
  await kubeconfig('--merge');
  expect(JSON.parse(read())).toEqual({ ...ALONE, 'current-context': CONTEXT });
});

test.for([
  [`users: [{name: a, user: {token: "${KEY}`, 'syntax error in line 1'],
  ['clusters: *none', 'alias'],
  ['kind: Pod', 'unexpected kind'],
  ['clusters: {a: 1}', 'unexpected clusters'],
  ['a note', 'unexpected content'],
  [adminConf('prod', pem('another')), 'a cluster "prod" with a different CA'],
  ['clusters: [{name: prod, cluster: {insecure-skip-tls-verify: true}}]', 'different CA'],
  [`contexts: [{name: work, context: {cluster: work, user: ${CONTEXT}}}]`, 'for another cluster'],
  [`users: [{name: ${CONTEXT}, user: &admin {}}, {name: b, user: *admin}]`, 'anchor'],
] as const)('--merge refuses and keeps %j', async ([config, why]) => {
  const { dir, kubeconfig, read } = withConfig(config);
  const { code, stderr } = await kubeconfig('--merge');
  expect([code, stderr, read()]).toEqual([1, expect.stringContaining(why), config]);
  expect([stderr.includes(KEY), existsSync(join(dir, '.kube/config.lock'))]).toEqual([false, false]);
});

test("--merge respects kubectl's lock", async () => {
  const { kubeconfig, read } = withConfig('', { '.kube/config.lock': '' });
  expect([(await kubeconfig('--merge')).code, read(), read('.kube/config.lock')]).toEqual([6, '', '']);
});

test('--merge writes the first existing file of KUBECONFIG, and hides nothing of the later ones', async () => {
  const { dir, env, kubeconfig, read } = cluster({ 'a/admin.conf': adminConf('prod'), first: '', second: adminConf('work') });
  env['KUBECONFIG'] = ':missing:first:second';
  await kubeconfig('--merge');
  expect([parse(read('first')), read('second'), existsSync(join(dir, 'missing'))]).toEqual([ALONE, adminConf('work'), false]);
  expect((await kubeconfig('--merge', '--name', 'work')).stderr).toContain('second already has a cluster "work"');
});

test.for([true, false])('--merge follows a symlink (its target exists: %s)', async exists => {
  const { dir, env, kubeconfig, read } = cluster();
  if (exists) writeFileSync(join(dir, 'a/real'), '# empty\n');
  symlinkSync('a/real', join(dir, 'link'));
  env['KUBECONFIG'] = 'link';
  await kubeconfig('--merge');
  expect([lstatSync(join(dir, 'link')).isSymbolicLink(), parse(read('a/real'))]).toEqual([true, { ...ALONE, 'current-context': CONTEXT }]);
});

test.for([
  ['--ttl 8h', '--ttl, --role and --revoke need --user'],
  ['--user root', 'For the SSH user, use -u'],
  ['--user a --ttl 9m', 'between 10m and 30d'],
  ['--user a --ttl 31d', 'between 10m and 30d'],
  ['--user ../a --ttl 8h', 'cannot be a user name'],
  ['--user default --revoke', 'cannot be a user name'],
  ['--user a --revoke --ttl 8h', 'cannot be used with'],
])('%s is refused, and prints no kubeconfig', async ([args = '', message = '']) => {
  const { code, stdout, stderr } = await cluster().kubeconfig(...args.split(' '));
  expect([code === 0, stdout, stderr]).toEqual([false, '', expect.stringContaining(message)]);
});

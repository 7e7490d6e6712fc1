import fc from 'fast-check';
import { parse } from 'smol-toml';
import { expect, test } from 'vitest';
import { hostsFiles, proxyDropIn } from '../../../src/cluster/artifacts/containerd-sources.ts';
import { extendLock, formatLock, parseLock } from '../../../src/cluster/artifacts/lock.ts';
import { stillNeeded } from '../../../src/cluster/artifacts/needs.ts';
import { parseReference } from '../../../src/cluster/artifacts/reference.ts';
import { type Artifacts, checksumIn } from '../../../src/cluster/artifacts/resolve.ts';
import { checkSources, fileUrl, loginFor, proxyFor, registryApi, type Sources } from '../../../src/cluster/artifacts/sources.ts';

const NONE: Sources = { mirror: '', mirrors: {}, registriesInUse: [], ca: '', logins: {}, proxy: '', noProxy: [] };
const [A, B] = ['a'.repeat(64), 'b'.repeat(64)];

test.for([
  ['haproxy', 'docker.io/library/haproxy:latest'],
  ['index.docker.io/haproxy:3.2', 'docker.io/library/haproxy:3.2'],
  ['team/app:1', 'docker.io/team/app:1'],
  ['localhost/app:1', 'localhost/app:1'],
  ['10.0.0.1:5000/a/b', '10.0.0.1:5000/a/b:latest'],
  [`r.example/app:1@sha256:${A}`, `r.example/app@sha256:${A}`],
])('%s is %s', ([text, name]) => {
  expect(parseReference(text!).name).toBe(name);
});

test.for(['', 'https://r.example/app', 'r.example/App', 'r.example/../x', 'app:', 'app@sha256:abc', 'app:1 2', 'app"'])(
  '%j is no image',
  text => {
    expect(() => parseReference(text)).toThrow('invalid image reference');
  },
);

test("the mirror covers upstream's hosts, and a mirror of one host wins", () => {
  const sources = { ...NONE, mirror: 'https://m.example/all/', mirrors: { 'ghcr.io': 'http://g.example:81/p', 'docker.io': '' } };
  expect(['registry.k8s.io', 'ghcr.io', 'docker.io', 'own.example:5000'].map(registry => registryApi(sources, registry))).toEqual([
    'https://m.example/v2/all/registry.k8s.io',
    'http://g.example:81/v2/p',
    'https://registry-1.docker.io/v2',
    'https://own.example:5000/v2',
  ]);
  expect(fileUrl(sources, 'https://dl.k8s.io/release/x').href).toBe('https://m.example/all/dl.k8s.io/release/x');
  expect(fileUrl({ ...sources, mirrors: { 'dl.k8s.io': 'https://k.example' } }, 'https://dl.k8s.io/x').href).toBe('https://k.example/x');
});

test("the mirror covers an optional project's registry only while it is in use, and never the user's own", () => {
  const mirrored = (...registriesInUse: readonly string[]): readonly string[] =>
    hostsFiles({ ...NONE, mirror: 'https://m.example', registriesInUse }, registriesInUse, '/ca').map(({ registry }) => registry);
  expect(mirrored('own.example')).toEqual(['registry.k8s.io', 'gcr.io', 'ghcr.io', 'docker.io']);
  expect(mirrored('quay.io')).toContain('quay.io');
});

test('a login is for one host and port', () => {
  const login = { username: 'u', password: 'p' };
  const sources = { ...NONE, logins: { 'docker.io': login, 'r.example:443': login } };
  const urls = ['https://registry-1.docker.io', 'https://r.example', 'https://r.example:8443', 'https://x.r.example'];
  expect(urls.map(url => loginFor(sources, new URL(url)))).toEqual([login, login, undefined, undefined]);
});

test.for([
  ['*', 'a.example', true],
  ['example.com', 'a.example.com', true],
  ['.example.com', 'a.example.com', true],
  ['example.com', 'badexample.com', false],
  ['a.example:8443', 'a.example', false],
  ['a.example:443', 'a.example', true],
  ['10.0.0.0/8', '10.1.2.3', true],
  ['10.0.0.0/8', '11.1.2.3', false],
  ['10.0.0.0/99', '10.1.2.3', false],
  ['::1', '[::1]', true],
] as const)('no_proxy %s exempts %s: %s', ([entry, host, isExempt]) => {
  expect(proxyFor({ ...NONE, proxy: 'http://p.example', noProxy: [entry] }, new URL(`https://${host}`)) === undefined).toBe(isExempt);
});

test.for([
  { mirror: 'm.example' },
  { mirror: 'https://u:secret@m.example' },
  { proxy: 'socks5://u:secret@p.example' },
  { proxy: 'http://u:secret%@p.example' },
  { mirrors: { 'https://ghcr.io': 'https://m.example' } },
])('%j is refused without showing a password', sources => {
  expect(() => checkSources({ ...NONE, ...sources })).toThrow(/^artifact_(?!.*secret)/);
});

test('checksums are found in each published format', () => {
  const signed = `-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA256\n\n${B}  runc.amd64.asc\n${A}  runc.amd64\n-----BEGIN PGP SIGNATURE-----\n`;
  for (const text of [A, `${A.toUpperCase()}\n`, `${A} *dist/runc.amd64\r\n`, signed])
    expect(checksumIn(text, 'runc.amd64')).toBe(`sha256:${A}`);
  for (const text of ['', '<html>', `${A}  runc.arm64`, A + B]) expect(checksumIn(text, 'runc.amd64')).toBeUndefined();
});

test('a lock keeps each entry whatever is added, and reads back as written', () => {
  const entries = fc.dictionary(fc.stringMatching(/^r\/[a-c]:1$/), fc.constantFrom(`sha256:${A}`, `sha256:${B}`));
  const locks = fc.record({ images: entries, files: entries });
  fc.assert(
    fc.property(locks, locks, (lock, more) => {
      const extended = parseLock(formatLock(extendLock(lock, more)), 'lock');
      expect(extended).toMatchObject(lock);
      expect(Object.keys(extended.files)).toEqual(expect.arrayContaining(Object.keys(more.files)));
    }),
  );
  expect(() => parseLock('{"format":2}', 'lock')).toThrow('newer kplay');
  expect(() => parseLock('{"format":1,"images":{"a":"1"},"files":{}}', 'lock')).toThrow('images a: expected sha256');
});

test('a fresh host needs everything, a converged worker nothing, an outdated one the new versions of what it has', () => {
  const [apiserver, proxy] = ['r.example/apiserver:2', 'r.example/proxy:2'].map(parseReference);
  const kubelet = { name: 'kubelet', version: '2' } as const;
  const wanted: Artifacts = { images: [apiserver!, proxy!], files: [kubelet, { name: 'kubectl', version: '2' }] };
  expect(stillNeeded(wanted, { directories: [], images: [] })).toEqual(wanted);
  expect(stillNeeded(wanted, { directories: ['kubelet-1', 'kubelet-2'], images: [proxy!.name] })).toEqual({ images: [], files: [] });
  expect(stillNeeded(wanted, { directories: ['kubelet-1'], images: ['r.example/proxy:1'] })).toEqual({ images: [proxy], files: [kubelet] });
});

test('hosts.toml has no fallback to the origin, and plain http only where the URL has it', () => {
  expect(hostsFiles(NONE, ['own.example'], '/ca')).toEqual([]);
  const mirrors = { 'ghcr.io': 'http://g.example', 'github.com': 'https://f.example' };
  const files = hostsFiles({ ...NONE, mirror: 'https://m.example', mirrors, ca: 'PEM' }, ['own.example'], '/ca');
  const mirrored = { override_path: true, capabilities: ['pull', 'resolve'], host: {} };
  expect(Object.fromEntries(files.map(({ registry, text }) => [registry, parse(text)]))).toEqual({
    'registry.k8s.io': { ...mirrored, server: 'https://m.example/v2/registry.k8s.io', ca: '/ca' },
    'gcr.io': { ...mirrored, server: 'https://m.example/v2/gcr.io', ca: '/ca' },
    'docker.io': { ...mirrored, server: 'https://m.example/v2/docker.io', ca: '/ca' },
    'ghcr.io': { ...mirrored, server: 'http://g.example/v2' },
    'own.example': { ca: '/ca', host: {} },
  });
});

test("a proxy's password is escaped for systemd", () => {
  const dropIn = proxyDropIn({ ...NONE, proxy: 'http://u:a%40"b@p.example', noProxy: ['a', 'b'] });
  expect(dropIn).toContain('Environment="HTTPS_PROXY=http://u:a%%40\\"b@p.example"\nEnvironment="NO_PROXY=a,b"\n');
});

import fc from 'fast-check';
import { parse, stringify, type TomlTable } from 'smol-toml';
import { expect, test } from 'vitest';
import { type ContainerdSettings, mergeContainerdConfig } from '../../../src/cluster/artifacts/containerd-config.ts';

const CRI = 'io.containerd.grpc.v1.cri';
const RUNTIME = 'io.containerd.cri.v1.runtime';
const IMAGES = 'io.containerd.cri.v1.images';
const SETTINGS: ContainerdSettings = {
  version: 3,
  sandboxImage: 'registry.k8s.io/pause:3.10',
  systemdCgroup: true,
  restrictOomScoreAdj: false,
  hostsDirectory: '/etc/containerd/certs.d',
  needsHosts: true,
  cniBinDirectory: '/opt/cni/bin',
  cniConfDirectory: '/etc/cni/net.d',
  logins: new Map(),
  extra: {},
};
const DEFAULTS_1: ContainerdSettings = { ...SETTINGS, version: 2, systemdCgroup: false, restrictOomScoreAdj: true };
const RUNC = { runtime_type: 'io.containerd.runc.v2', options: { SystemdCgroup: true } };
const merged = (old: string, settings: Partial<ContainerdSettings> = {}): TomlTable =>
  parse(mergeContainerdConfig(old, { ...SETTINGS, ...settings }).text);

test('a fresh host gets version 3', () => {
  expect(merged('')).toEqual({
    version: 3,
    plugins: {
      [RUNTIME]: { containerd: { runtimes: { runc: RUNC } }, cni: { bin_dirs: ['/opt/cni/bin'], conf_dir: '/etc/cni/net.d' } },
      [IMAGES]: { pinned_images: { sandbox: 'registry.k8s.io/pause:3.10' }, registry: { config_path: '/etc/containerd/certs.d' } },
    },
  });
});

test('with defaults 1, the file of kplay 0.1 stays, and a fresh host gets its settings', () => {
  const released = `# Written by kplay.
version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "registry.k8s.io/pause:3.10"
  # A host that may not lower scores (a container itself) would start no pod.
  restrict_oom_score_adj = true
  [plugins."io.containerd.grpc.v1.cri".registry]
    config_path = "/etc/containerd/certs.d"
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "/opt/cni/bin"
    conf_dir = "/etc/cni/net.d"
`;
  expect(mergeContainerdConfig(released, DEFAULTS_1)).toEqual({ text: released, changes: [] });
  expect(merged('', DEFAULTS_1)).toEqual(parse(released));
});

test("the files of Docker's and Debian's packages are corrected", () => {
  expect(merged('disabled_plugins = ["cri"]\n#root = "/x"\n')).toEqual({ ...merged(''), disabled_plugins: [] });
  const debian = `version = 2\n[plugins."${CRI}".cni]\nbin_dir = "/usr/lib/cni"\n[plugins."io.containerd.internal.v1.opt"]\npath = "/var/opt"`;
  expect(merged(debian)).toMatchObject({
    version: 2,
    plugins: { [CRI]: { cni: { bin_dir: '/opt/cni/bin' } }, 'io.containerd.internal.v1.opt': { path: '/var/opt' } },
  });
});

test('a GPU runtime keeps its settings and gets the cgroup driver; a sandboxed runtime is left alone', () => {
  const nvidia = { runtime_type: RUNC.runtime_type, options: { BinaryName: '/usr/bin/nvidia-container-runtime' } };
  const kata = { runtime_type: 'io.containerd.kata.v2' };
  const old = stringify({
    version: 4,
    plugins: { [RUNTIME]: { containerd: { runtimes: { nvidia, kata } }, cni: { bin_dir: '/usr/lib/cni' } } },
  });
  expect((merged(old)['plugins'] as TomlTable)[RUNTIME]).toEqual({
    containerd: { runtimes: { nvidia: { ...nvidia, options: { ...nvidia.options, SystemdCgroup: true } }, kata, runc: RUNC } },
    cni: { bin_dirs: ['/opt/cni/bin', '/usr/lib/cni'], conf_dir: '/etc/cni/net.d' },
  });
});

test("the user's additions win, and runtimes that they add to version 2 do not hide runc's driver", () => {
  const extra = { plugins: { [RUNTIME]: { cni: { conf_dir: '/mine' }, containerd: { runtimes: { kata: { runtime_type: 'kata' } } } } } };
  expect(merged('', { extra })).toMatchObject(extra);
  expect(merged('version = 2', { extra })).toMatchObject({ plugins: { [RUNTIME]: { containerd: { runtimes: { runc: RUNC } } } } });
});

test('logins are added beside existing ones, and no change or error shows a password', () => {
  const old = `version = 2\n[plugins."${CRI}".registry.configs."a.example".auth]\npassword = "old-secret"`;
  const logins = new Map([['b.example:5000', { username: 'u', password: 'new-secret' }]]);
  const { text, changes } = mergeContainerdConfig(old, { ...SETTINGS, logins });
  const configs = { 'a.example': { auth: { password: 'old-secret' } }, 'b.example:5000': { auth: logins.get('b.example:5000') } };
  expect(parse(text)).toMatchObject({ plugins: { [CRI]: { registry: { configs } } } });
  expect(JSON.stringify(changes)).not.toContain('secret');
  expect(() => merged('password = "secret')).toThrow(/^invalid TOML at line 1, column \d+$/);
});

test('inline mirrors, which exclude hosts.toml, are kept or refused, never dropped', () => {
  const old = `version = 2\n[plugins."${CRI}".registry.mirrors."docker.io"]\nendpoint = ["https://cache.example"]`;
  expect(() => merged(old)).toThrow('registry.mirrors');
  const { text } = mergeContainerdConfig(old, { ...SETTINGS, needsHosts: false });
  expect([text.includes('cache.example'), text.includes('config_path')]).toEqual([true, false]);
});

test.for(['[plugins.cri]\nsandbox_image = "x"', 'version = 5', 'version = 3\nplugins = 1'])('%j is refused', old => {
  expect(() => merged(old)).toThrow(expect.objectContaining({ code: 'E_STATE', hint: expect.any(String) }));
});

test('any other settings survive with their types, and a second merge changes nothing', () => {
  const key = fc.stringMatching(/^x[\w. "-]{0,4}$/);
  const scalar = fc.oneof(fc.string(), fc.boolean(), fc.bigInt(-(2n ** 63n), 2n ** 63n - 1n), fc.constantFrom(0.02, 1, -3, 1e21));
  const dictionary = (value: fc.Arbitrary<unknown>) => fc.dictionary(key, value, { maxKeys: 3 });
  const table = dictionary(
    fc.oneof(scalar, fc.array(scalar, { maxLength: 3 }), dictionary(scalar), fc.array(dictionary(scalar), { maxLength: 2 })),
  );
  fc.assert(
    fc.property(fc.constantFrom(2n, 3n, 4n), table, table, fc.constantFrom(SETTINGS, DEFAULTS_1), (version, top, inner, settings) => {
      const config = { ...top, version, plugins: { [CRI]: inner, [RUNTIME]: { cni: inner }, [IMAGES]: { registry: inner } } };
      const { text } = mergeContainerdConfig(stringify(config, { numbersAsFloat: true }), settings);
      expect(parse(text, { integersAsBigInt: true })).toMatchObject(config);
      const commented = `${text}\n# mine\n`;
      expect(mergeContainerdConfig(commented, settings)).toEqual({ text: commented, changes: [] });
    }),
  );
});

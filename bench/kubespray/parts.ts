// Builds the artifacts for kubespray's offline mode: files and Debian packages served on the lab's bridge, images in the lab's registry.
import { createHash } from 'node:crypto';
import { copyFile, mkdir, readFile, readdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { SUITE, baseSystem } from '../../src/lab/base.ts';
import { requireMirrorReachable } from '../../src/lab/bridge.ts';
import { unpackPackages } from '../../src/lab/images/archive.ts';
import { cached, keyOf } from '../../src/lab/images/cache.ts';
import type { CondaPackage } from '../../src/lab/images/conda.ts';
import { condaPrograms } from '../../src/lab/images/conda.ts';
import type { GoPrograms } from '../../src/lab/images/go.ts';
import { goPrograms } from '../../src/lab/images/go.ts';
import { repositoryOf, serveDirectory } from '../../src/lab/images/packages.ts';
import { pushImage } from '../../src/lab/images/push.ts';
import type { Recipe } from '../../src/lab/images/recipe.ts';
import { imageOf } from '../../src/lab/images/recipe.ts';
import { kubeadmRecipes } from '../../src/lab/kubernetes/recipes.ts';
import { labFromEnv, registryOf } from '../../src/lab/lab.ts';
import { run } from '../../src/lab/run.ts';

const lab = labFromEnv();
const progress = (line: string): void => void process.stderr.write(`${line}\n`);

/** The packages that kubespray installs or expects on Debian 12. */
const PACKAGES = [
  'apparmor apt-transport-https bash-completion conntrack curl ebtables gnupg ipset iptables mergerfs openssl python3-apt python3-minimal rsync',
  'socat software-properties-common unzip xfsprogs',
  'ca-certificates iputils-ping kmod procps',
].flatMap(line => line.split(' '));

const recipes = await kubeadmRecipes();
const recipeOf = (repository: string, tag?: string): Recipe => {
  const found = recipes.find(recipe => recipe.repository === `root/${repository}` && (tag === undefined || recipe.tag === tag));
  if (found) return found;
  throw new Error(`the lab has no image ${repository}`);
};
const BIN = '/usr/local/bin';

/** kubespray's CoreDNS configuration exports metrics. */
const withMetrics = (recipeOf('coredns').go?.main ?? '')
  .replace('\t_ "github.com/coredns/coredns/plugin/ready"', '\t_ "github.com/coredns/coredns/plugin/metrics"\n$&')
  .replace('"health", "errors"', '"health", "prometheus", "errors"');

/** Images that kubespray runs differently from the lab's own clusters. */
const IMAGES: readonly Recipe[] = [
  { ...recipeOf('pause'), tag: '3.10.1' },
  {
    ...recipeOf('flannel'),
    repository: 'kubespray/flannel',
    links: { ...recipeOf('flannel').links, '/opt/bin/flanneld': `${BIN}/flanneld` },
  },
  {
    ...recipeOf('pause'),
    repository: 'kubespray/flannel-cni-plugin',
    tag: '0.9.1',
    go: {
      module: 'github.com/containernetworking/plugins',
      version: 'v0.9.1',
      packages: { flannel: 'github.com/containernetworking/plugins/plugins/meta/flannel' },
    },
    links: { '/flannel': `${BIN}/flannel` },
  },
  {
    ...recipeOf('pause'),
    repository: 'kubespray/coredns',
    tag: '1.14.7',
    go: { ...recipeOf('coredns').go!, main: withMetrics },
    entrypoint: [`${BIN}/coredns`],
    command: [],
  },
  {
    ...recipeOf('haproxy'),
    repository: 'kubespray/haproxy',
    command: ['/usr/sbin/haproxy', '-W', '-db', '-f', '/usr/local/etc/haproxy/haproxy.cfg'],
  },
];

/** Puts the files of one release into a directory. */
type Fill = (directory: string, scratch: string) => Promise<void>;
const copy = async (from: string, names: readonly string[], into: string): Promise<void> => {
  await mkdir(into, { recursive: true });
  for (const name of names) await copyFile(join(from, name), join(into, name));
};
const compiled =
  (go: GoPrograms, below = ''): Fill =>
  async directory =>
    copy(await goPrograms(lab, go, progress), Object.keys(go.packages), join(directory, below));
const debian =
  (name: string, from: string, below = '', suite: string = SUITE): Fill =>
  async (directory, scratch) => {
    await unpackPackages(lab, suite, [name], join(scratch, name));
    await mkdir(join(directory, below), { recursive: true });
    await run('cp', ['-a', `${join(scratch, name, from)}/.`, join(directory, below)]);
  };

const programsIn = (module: string, version: string, name: string): GoPrograms => ({
  module,
  version,
  packages: { [name]: `${module}/cmd/${name}` },
  variables: { [`${module}/pkg/version.Version`]: version },
});
const NERDCTL = programsIn('github.com/containerd/nerdctl/v2', 'v2.0.3', 'nerdctl');
const CRICTL = programsIn('sigs.k8s.io/cri-tools', 'v1.34.0', 'crictl');
const ETCD = '3.5.35';

const releases = 'releases/download';
/** Archives below github.com. */
const ARCHIVES: Readonly<Record<string, Fill>> = {
  [`containerd/containerd/${releases}/v1.7.24/containerd-1.7.24-linux-amd64.tar.gz`]: debian('containerd', 'usr/bin', 'bin', 'trixie'),
  [`containerd/nerdctl/${releases}/v2.0.3/nerdctl-2.0.3-linux-amd64.tar.gz`]: compiled(NERDCTL),
  [`kubernetes-sigs/cri-tools/${releases}/v1.34.0/crictl-v1.34.0-linux-amd64.tar.gz`]: compiled(CRICTL),
  [`containernetworking/plugins/${releases}/v1.1.1/cni-plugins-linux-amd64-v1.1.1.tgz`]: debian(
    'containernetworking-plugins',
    'usr/lib/cni',
  ),
  [`etcd-io/etcd/${releases}/v${ETCD}/etcd-v${ETCD}-linux-amd64.tar.gz`]: compiled(recipeOf('etcd', ETCD).go!, `etcd-v${ETCD}-linux-amd64`),
};

/** Kubernetes binaries by their paths below dl.k8s.io. */
const KUBERNETES: readonly (readonly [string, string, CondaPackage])[] = recipes
  .filter(({ repository }) => ['root/hyperkube', 'root/kubeadm'].includes(repository))
  .flatMap(({ tag, conda = {} }) =>
    ['kubeadm', 'kubelet', 'kubectl'].flatMap(name => {
      const from = conda[name];
      return from === undefined ? [] : [[`release/${tag}/bin/linux/amd64/${name}`, name, from] as const];
    }),
  );

/** Each file gets a checksum file next to it, as in upstream releases. */
const publish = async (path: string, from: string): Promise<void> => {
  await mkdir(dirname(path), { recursive: true });
  await copyFile(from, path);
  await writeFile(
    `${path}.sha256`,
    createHash('sha256')
      .update(await readFile(path))
      .digest('hex'),
  );
};

await requireMirrorReachable(lab);
for (const { alsoIn = [], ...image } of [...recipes, ...IMAGES]) {
  const built = await imageOf(lab, image, progress);
  for (const name of [image.repository, ...alsoIn]) await pushImage({ registry: registryOf(lab), repository: name, tag: image.tag }, built);
}

const repository = await repositoryOf(lab, PACKAGES, await baseSystem(lab, 'bare', progress), progress);
const recipe = [repository, Object.keys(ARCHIVES), NERDCTL, CRICTL, KUBERNETES];
const files = await cached(join(lab.cacheDir, 'kubespray', keyOf(recipe)), async (root, scratch) => {
  await symlink(repository, join(root, 'debian'));
  for (const [path, fill] of Object.entries(ARCHIVES)) {
    const directory = join(scratch, keyOf(path));
    await mkdir(directory);
    await fill(directory, scratch);
    await run('tar', [
      '--create',
      '--gzip',
      '--owner=0',
      '--group=0',
      `--file=${directory}.tar.gz`,
      `--directory=${directory}`,
      ...(await readdir(directory)),
    ]);
    await publish(join(root, 'github.com', path), `${directory}.tar.gz`);
  }
  for (const [path, name, from] of KUBERNETES)
    await publish(join(root, 'dl.k8s.io', path), join(await condaPrograms(lab, from, progress), name));
  await unpackPackages(lab, SUITE, ['runc'], join(scratch, 'runc'));
  await publish(join(root, `github.com/opencontainers/runc/${releases}/v1.1.5/runc.amd64`), join(scratch, 'runc/usr/sbin/runc'));
});
progress(`files are at ${await serveDirectory(lab, files)}`);

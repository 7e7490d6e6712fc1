import { DEFAULT_VERSIONS } from '../../../src/cluster/artifacts/table.ts';
import type { Lab } from '../../../src/lab/lab.ts';
import { imageRecipeOf } from '../../../src/lab/mirror/image-recipes.ts';
import { DISTROLESS, type ImageRecipe } from '../../../src/lab/mirror/image-shape.ts';
import { buildImage, pushIndexedImage } from '../../../src/lab/mirror/images.ts';
import type { Program } from '../../../src/lab/mirror/programs.ts';
import { registryOriginOf } from '../../../src/lab/mirror/server.ts';
import { IMAGE_CONTENTS } from './_programs.ts';

const file = (name: string): Program => ({ name, go: IMAGE_CONTENTS });

/** Most images share it, so that a node unpacks it once. */
const BASE: ImageRecipe['base'] = {
  users: [
    { name: 'root', id: 0, home: '/root' },
    { name: 'user-defined-in-image', id: 1000, home: '/home/user-defined-in-image' },
    { name: 'nobody', id: 65534, home: '/home/nobody' },
  ],
  packages: ['busybox-static', 'bash', 'curl', 'bind9-dnsutils', 'netcat-openbsd', 'iproute2', 'libc-bin'],
  tools: ['busybox', 'bash', 'curl', 'dig', 'nslookup', 'nc.openbsd', 'ip', 'ss', 'getent'],
  // The shell of Debian's static busybox prefers its own applets to these tools.
  links: { '/usr/bin/sh': 'bash', '/usr/bin/nc': 'nc.openbsd', '/agnhost-2': 'agnhost' },
};
const GROUPS = 'root:x:0:\nuser-defined-in-image:x:1000:\ngroup-defined-in-image:x:50000:user-defined-in-image\n';

const AGNHOST: ImageRecipe = {
  base: BASE,
  programs: { '/agnhost': file('agnhost'), '/localhost.crt': file('localhost.crt'), '/localhost.key': file('localhost.key') },
  scripts: { '/etc/group': GROUPS },
  directories: ['/uploads'],
  config: { Entrypoint: ['/agnhost'], Cmd: ['pause'] },
};
/** One test compares a message of /bin/sh with busybox's. Two need `sh` to keep variables with a dash in their names, which Debian's busybox drops. */
const BUSYBOX: ImageRecipe = {
  base: {
    users: [{ name: 'root', id: 0, home: '/root' }],
    packages: ['busybox-static', 'bash'],
    tools: ['busybox', 'bash'],
    links: { '/usr/local/bin/sh': '/usr/bin/bash' },
  },
  directories: ['/home'],
  config: { Cmd: ['sh'] },
};

const webServer = (page: string, contents: Pick<ImageRecipe, 'programs' | 'scripts'>): ImageRecipe => ({
  base: BASE,
  ...contents,
  config: { Cmd: ['sh', '-c', `trap exit TERM; httpd -f -h ${page} & wait`] },
});
const nginx = (version: string): ImageRecipe =>
  webServer('/usr/share/nginx/html', { scripts: { '/usr/share/nginx/html/index.html': `<h1>Welcome to nginx!</h1>${version}\n` } });
/** The test of image volumes reads both files. */
const updateDemo = (name: string): ImageRecipe =>
  webServer('/', {
    programs: { '/data.json': file(`${name}.json`) },
    scripts: { '/etc/os-release': 'NAME="Stand-in for Alpine Linux"\n' },
  });

/** Stand-ins for the images that the conformance tests name in test/utils/image/manifest.go, by their reference in registry.k8s.io. */
const standIns = async (): Promise<Readonly<Record<string, ImageRecipe>>> => ({
  [`e2e-test-images/agnhost:${DEFAULT_VERSIONS.agnhost}`]: AGNHOST,
  'e2e-test-images/agnhost:2.55': { ...AGNHOST, config: { ...AGNHOST.config, WorkingDir: '/' } },
  'e2e-test-images/busybox:1.37.0-2': BUSYBOX,
  'e2e-test-images/glibc-dns-testing:2.1.1': { base: BASE, directories: ['/home'], config: { Cmd: ['bash'] } },
  'e2e-test-images/nginx:1.27.0-2': nginx('1.27'),
  'e2e-test-images/nginx:1.28.0-2': nginx('1.28'),
  'e2e-test-images/nautilus:1.8': updateDemo('nautilus'),
  'e2e-test-images/kitten:1.8': updateDemo('kitten'),
  'e2e-test-images/nonewprivs:1.4': {
    base: BASE,
    programs: { '/usr/local/bin/nnp': file('nnp') },
    setuid: '/usr/local/bin/nnp',
    config: { Cmd: ['nnp'] },
  },
  'e2e-test-images/sample-apiserver:1.29.2': {
    base: DISTROLESS,
    programs: { '/sample-apiserver': file('sample-apiserver') },
    config: { Entrypoint: ['/sample-apiserver'] },
  },
  'etcd:3.7.0-0': await imageRecipeOf('etcd', DEFAULT_VERSIONS),
});

/** Adds them to the lab's mirror, which must be running. The complete agnhost replaces the mirror's own. */
export const pushStandIns = async (lab: Lab): Promise<void> => {
  for (const [reference, recipe] of Object.entries(await standIns()))
    await pushIndexedImage(registryOriginOf(lab), `registry.k8s.io/${reference}`, await buildImage(lab, recipe, console.log));
};

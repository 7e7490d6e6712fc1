import type { GoPrograms } from '../images/go.ts';
import type { Recipe } from '../images/recipe.ts';
import { BUSYBOX, goImage } from '../images/recipe.ts';

export const PROVISIONER: GoPrograms = {
  module: 'github.com/rancher/local-path-provisioner',
  version: 'v0.0.37',
  packages: { 'local-path-provisioner': 'github.com/rancher/local-path-provisioner' },
};

/** All daemons and clients of Ceph; a container's command says which. */
const ceph = (suite: string, version: string): Recipe => ({
  ...BUSYBOX,
  repository: 'root/ceph',
  tag: `v${version}`,
  suite,
  // ceph-fuse calls mount with options that busybox's does not know.
  packages: [...BUSYBOX.packages, 'mount', ...['mon', 'mgr', 'mds', 'osd', 'fuse'].map(name => `ceph-${name}=${version}*`)],
  isWhole: true,
});

export const STORAGE: readonly Recipe[] = [
  ceph('bookworm', '16.2.15'),
  // This bcrypt cannot be loaded in a subinterpreter, and so no module of the manager could. Only the dashboard's passwords need it.
  { ...ceph('trixie', '18.2.7'), scripts: { '/usr/lib/python3/dist-packages/bcrypt/__init__.py': '' } },
  {
    ...goImage('local-path-provisioner', PROVISIONER.version, PROVISIONER),
    // setfattr gives a volume its quota.
    packages: [...BUSYBOX.packages, 'attr', 'libattr1', 'libc6'],
  },
];

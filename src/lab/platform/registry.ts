import type { CondaPackage } from '../images/conda.ts';
import type { Recipe } from '../images/recipe.ts';
import { BIN, BUSYBOX } from '../images/recipe.ts';

/** Its program is `registry`, as in its makers' image. */
const distribution = (tag: string, suite: string): Recipe => ({
  ...BUSYBOX,
  repository: 'root/registry',
  tag,
  suite,
  packages: [...BUSYBOX.packages, 'libc6', `docker-registry=${tag}*`],
  links: { [`${BIN}/registry`]: '../../bin/docker-registry' },
  command: [`${BIN}/registry`],
});

const REDIS: Recipe = {
  ...BUSYBOX,
  repository: 'root/redis',
  tag: '7.0.15',
  packages: [
    ...BUSYBOX.packages,
    'redis-server=5:7.0.15*',
    'redis-tools=5:7.0.15*',
    ...'libatomic1 libc6 libcap2 libgcc-s1 libgcrypt20 libgpg-error0 libjemalloc2 liblz4-1 liblzf1 liblzma5'.split(' '),
    ...'libssl3 libstdc++6 libsystemd0 libzstd1'.split(' '),
  ],
  command: ['/usr/bin/redis-server'],
};

export const CRANE_PACKAGE: CondaPackage = {
  file: 'crane-0.21.6-hfc2019e_0',
  sha256: '9ea6c7b64f5599813539a0c28f8a1359efe8fc05ac32fdc30793e0d5927d6ae9',
};

const CRANE: Recipe = {
  ...BUSYBOX,
  repository: 'root/crane',
  tag: '0.21.6',
  packages: [...BUSYBOX.packages, 'libc6'],
  conda: { crane: CRANE_PACKAGE },
  command: [`${BIN}/crane`],
};

/** An object store to try registries on. */
const SEAWEEDFS: Recipe = {
  ...BUSYBOX,
  repository: 'root/seaweedfs',
  tag: '4.18',
  packages: [...BUSYBOX.packages, 'libc6'],
  conda: { weed: { file: 'seaweedfs-4.18-hfc2019e_0', sha256: '9267bfd6eaa3b3c0fd8278f28cca98b8f63c8593b1ab02b309aad26043445288' } },
  command: [`${BIN}/weed`],
};

export const REGISTRY: readonly Recipe[] = [distribution('2.8.2', 'bookworm'), distribution('2.8.3', 'trixie'), REDIS, CRANE, SEAWEEDFS];

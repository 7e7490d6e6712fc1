import { join } from 'node:path';
import { KplayError } from '../model/errors.ts';
import { requireMirrorReachable } from './bridge.ts';
import { kubeadmRecipes, kubernetesRecipes, kwokRecipes } from './kubernetes/recipes.ts';
import type { Lab } from './lab.ts';
import { registryOf } from './lab.ts';
import { withLock } from './lock.ts';
import { requirePrerequisites } from './prerequisites.ts';
import { ADDONS } from './platform/addons.ts';
import { DELIVERY } from './platform/delivery.ts';
import { INGRESS } from './platform/ingress.ts';
import { LOGS } from './platform/logs.ts';
import { METRICS } from './platform/metrics.ts';
import { REGISTRY } from './platform/registry.ts';
import { STORAGE } from './platform/storage.ts';
import type { ImageSet } from './images/sets.ts';
import { pushImage } from './images/push.ts';
import type { Recipe } from './images/recipe.ts';
import { BUSYBOX, imageOf } from './images/recipe.ts';
import { registryService } from './images/registry.ts';
import { isServing } from './service.ts';

const etcd = (tag: string, suite: string): Recipe => ({
  repository: 'root/etcd',
  tag,
  suite,
  // Debian links etcd against the C library.
  packages: ['busybox-static', 'libc6', `etcd-server=${tag}-*`, `etcd-client=${tag}-*`],
  programs: ['etcd', 'etcdctl'],
  scripts: {},
  command: ['/usr/local/bin/etcd'],
});

const ETCD: readonly Recipe[] = [
  BUSYBOX,
  etcd('3.4.23', 'bookworm'),
  etcd('3.5.16', 'trixie'),
  {
    ...BUSYBOX,
    repository: 'root/etcd',
    tag: 'broken',
    scripts: { '/usr/local/bin/etcd': "#!/bin/sh\necho 'this etcd is broken on purpose' >&2\nexit 1\n" },
    command: ['/usr/local/bin/etcd'],
  },
];

/** For the pods of `--shards`: the Node.js that kplay itself runs on. */
const NODE: Recipe = {
  ...BUSYBOX,
  repository: 'root/node',
  tag: process.versions.node,
  packages: [...BUSYBOX.packages, 'libc6', 'libstdc++6', 'libgcc-s1', 'libatomic1'],
  copied: [process.execPath],
};

const RECIPES: Readonly<Record<ImageSet, () => Promise<readonly Recipe[]>>> = {
  etcd: async () => ETCD,
  kubernetes: kubernetesRecipes,
  kubeadm: kubeadmRecipes,
  kwok: kwokRecipes,
  node: async () => [NODE],
  registry: async () => REGISTRY,
  storage: async () => STORAGE,
  ingress: async () => INGRESS,
  addons: async () => ADDONS,
  metrics: async () => METRICS,
  logs: async () => LOGS,
  delivery: async () => DELIVERY,
};

/** Builds what the cache lacks, without a container engine, and pushes what the lab's registry lacks. Gives the images' full names. */
export const images = async (lab: Lab, set: ImageSet, progress: (line: string) => void): Promise<readonly string[]> => {
  await requirePrerequisites(['dpkg-deb']);
  if (!(await isServing(registryService(lab))))
    throw new KplayError('E_LAB', 'no registry is running', { hint: 'kplay lab up 3 --docker' });
  await requireMirrorReachable(lab);
  // A lock for each set: who wants the quick one does not wait for a compiler.
  return withLock(join(lab.cacheDir, 'images', set), async () => {
    const names: string[] = [];
    for (const { alsoIn = [], ...recipe } of await RECIPES[set]()) {
      const image = await imageOf(lab, recipe, progress);
      for (const repository of [recipe.repository, ...alsoIn]) {
        const name = `${registryOf(lab)}/${repository}:${recipe.tag}`;
        if (await pushImage({ registry: registryOf(lab), repository, tag: recipe.tag }, image)) progress(`pushed ${name}`);
        names.push(name);
      }
    }
    return names;
  });
};

import { join } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { isUp, requireMirrorReachable } from '../bridge.ts';
import { registryService, startRegistry } from '../images/registry.ts';
import type { Lab } from '../lab.ts';
import { withLock } from '../lock.ts';
import { requirePrerequisites } from '../prerequisites.ts';
import type { Service } from '../service.ts';
import { stopServing } from '../service.ts';
import { contentsFor } from './contents.ts';
import { dnsService, startDns } from './dns.ts';
import type { BuiltFile } from './files.ts';
import { buildFiles, publishFile } from './files.ts';
import { imageRecipeOf } from './image-recipes.ts';
import type { IndexedImage } from './images.ts';
import { buildImage, pushIndexedImage } from './images.ts';
import { MIRROR_REGISTRY, filesRootOf, httpsService, mirrorUrlOf, registryOriginOf, startHttps } from './server.ts';

const artifactServices = (lab: Lab): readonly Service[] => [httpsService(lab), registryService(lab, MIRROR_REGISTRY)];
export const mirrorServices = (lab: Lab): readonly Service[] => [...artifactServices(lab), dnsService(lab)];

/** Builds what the cache lacks and adds it to what the mirror serves already. Returns the mirror's URL. */
export const serveMirror = async (lab: Lab, kubernetesVersions: readonly string[], progress: (line: string) => void): Promise<string> => {
  const contents = contentsFor(kubernetesVersions);
  await requirePrerequisites(['nginx', 'docker-registry', 'dnsmasq', 'openssl', 'setcap', 'dpkg-deb']);
  await requireLab(lab);
  const images = new Map<string, IndexedImage>();
  for (const { reference, name, versions } of contents.images)
    images.set(reference, await buildImage(lab, await imageRecipeOf(name, versions), progress));
  const files: BuiltFile[] = [];
  for (const { name, version } of contents.files) files.push(...(await buildFiles(lab, name, version, progress)));
  // Compiling takes long enough for the lab to be removed meanwhile.
  await requireLab(lab);
  await withLock(join(lab.dir, 'mirror'), async () => {
    await startDns(lab);
    await startRegistry(lab, MIRROR_REGISTRY);
    for (const [reference, image] of images) await pushIndexedImage(registryOriginOf(lab), reference, image);
    for (const file of files) await publishFile(filesRootOf(lab), file);
    await startHttps(lab);
  });
  return mirrorUrlOf(lab);
};

const requireLab = async (lab: Lab): Promise<void> => {
  if (!(await isUp(lab))) throw new KplayError('E_LAB', 'no lab is running', { hint: 'kplay lab up 3 --bare' });
  await requireMirrorReachable(lab);
};

export const stopServingMirror = async (lab: Lab): Promise<void> => {
  await Promise.all(artifactServices(lab).map(stopServing));
};

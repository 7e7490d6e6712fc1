import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import type { Lab } from '../lab.ts';
import { REGISTRY_PORT } from '../lab.ts';
import type { Service } from '../service.ts';
import { isServing, serve } from '../service.ts';

/** A registry's name, which is also that of its directory in the cache, and its port. */
export type Registry = Pick<Service, 'name' | 'port'>;
const LAB_REGISTRY: Registry = { name: 'registry', port: REGISTRY_PORT };

const configOf = (lab: Lab, { name }: Registry): string => join(lab.dir, `${name}.json`);

export const registryService = (lab: Lab, registry: Registry = LAB_REGISTRY): Service => ({
  ...registry,
  command: ['docker-registry', 'serve', configOf(lab, registry)],
  word: configOf(lab, registry),
});

/** Serves the images of the cache on the bridge. Plain HTTP: the hosts' Docker is told so. */
export const startRegistry = async (lab: Lab, registry: Registry = LAB_REGISTRY): Promise<void> => {
  const service = registryService(lab, registry);
  if (await isServing(service)) return;
  const storage = join(lab.cacheDir, registry.name);
  makeDirectory(storage);
  // JSON is YAML, and quotes paths as they need.
  const config = {
    version: 0.1,
    log: { level: 'error', accesslog: { disabled: true } },
    storage: { filesystem: { rootdirectory: storage }, delete: { enabled: true } },
    http: { addr: `${lab.gateway}:${registry.port}` },
  };
  await writeFile(configOf(lab, registry), JSON.stringify(config));
  await serve(lab, service);
};

import { readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import type { Host, Lab } from '../lab.ts';
import { exists } from '../prerequisites.ts';
import { type Service, serve } from '../service.ts';
import { debian12, debian13 } from './debian.ts';
import type { Build, Kind } from './kind.ts';
import { KINDS, type KindName } from './names.ts';
import { redhat } from './redhat.ts';
import { ubuntu } from './ubuntu.ts';
import { vm } from './vm.ts';

export const kindNamed = (name: KindName): Kind => ({ debian12, debian13, ubuntu, redhat, vm })[name];

const recordOf = ({ dir }: Host): string => join(dir, 'kind');
export const recordKind = (host: Host, name: KindName | undefined): Promise<void> => writeFile(recordOf(host), name ?? '');

/** Undefined for a host that was made without `--kind`. */
export const kindOf = async (host: Host): Promise<KindName | undefined> => {
  const recorded = (await exists(recordOf(host))) ? await readFile(recordOf(host), 'utf8') : '';
  return KINDS.find(name => name === recorded);
};

const PORT = 10510;
const directoryOf = (lab: Lab): string => join(lab.dir, 'distributions');

/** Serves the packages of every kind in the lab, each under its name. */
export const distributionsService = (lab: Lab): Service => ({
  name: 'distributions',
  port: PORT,
  command: ['busybox', 'httpd', '-f', '-p', `${lab.gateway}:${PORT}`, '-h', directoryOf(lab)],
  word: directoryOf(lab),
});

export const repositoryUrl = (lab: Lab, name: KindName): string => `http://${lab.gateway}:${PORT}/${name}/`;

/** A kind as it is in the cache. */
export interface Built {
  readonly system: string;
  readonly repository: string;
}

export const buildKind = async (build: Build, name: KindName): Promise<Built> => {
  const kind = kindNamed(name);
  const system = await kind.system(build);
  return { system, repository: await kind.repository(build, system) };
};

export const serveRepository = async (lab: Lab, name: KindName, { repository }: Built): Promise<void> => {
  const link = join(directoryOf(lab), name);
  makeDirectory(directoryOf(lab));
  await rm(link, { force: true });
  await symlink(repository, link);
  await serve(lab, distributionsService(lab));
};

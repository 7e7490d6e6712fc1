import { existsSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { readArchive } from './archive.ts';
import type { FetchContext } from './download.ts';
import { type Requirements, collectionInText, isCollection, roleInText } from './requirements.ts';
import type { GalaxyServer } from './server.ts';

/**
 * What names on the command line stand for. Where it is not said, `NAME,VERSION` is a role and `NAME:VERSION` a collection, as ansible-galaxy writes them; a path
 * is what it holds, an address a role, and any other name a role if the server knows one, else a collection.
 */
export const requirementsNamed = async (
  names: readonly string[],
  kind: keyof Requirements | undefined,
  servers: readonly GalaxyServer[],
  around: FetchContext,
): Promise<Requirements> => {
  const roles: string[] = [];
  const collections: string[] = [];
  for (const name of names) ((kind ?? (await kindOf(name, servers, around))) === 'roles' ? roles : collections).push(name);
  return { roles: roles.map(roleInText), collections: collections.map(name => collectionInText(name, around.cwd)) };
};

const kindOf = async (name: string, servers: readonly GalaxyServer[], { cwd }: FetchContext): Promise<keyof Requirements> => {
  const path = resolve(cwd, name);
  if (existsSync(path)) {
    const holdsCollection = statSync(path).isDirectory()
      ? isCollection(path)
      : (await readArchive(readFileSync(path), name)).has('MANIFEST.json');
    return holdsCollection ? 'collections' : 'roles';
  }
  if (/^[\w.]+\s*[:=<>!]/.test(name) && !/:\/\/|@/.test(name)) return 'collections';
  if (/[,@/]/.test(name)) return 'roles';
  return (await servers[0]!.hasRole(name)) ? 'roles' : 'collections';
};

import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { withoutUrlCredentials } from './url-credentials.ts';
import { readArchive } from './archive.ts';
import { type CollectionFiles, type CollectionInfo, builtFiles, collectionInfo, publishedFiles } from './collection-files.ts';
import { type FetchContext, download } from './download.ts';
import { checkOut } from './git.ts';
import { type CollectionRequirement, isCollection } from './requirements.ts';
import type { GalaxyServer, PublishedCollection } from './server.ts';
import { type Tree, digestOf, readTree } from './tree.ts';

/** All collections that a repository, an archive or a directory holds; of a repository the commit, if one is given. Fails with E_GALAXY or E_CONNECT. */
export const fetchCollections = async (
  { type, source = '', version, at }: CollectionRequirement,
  commit: string | undefined,
  around: FetchContext,
): Promise<readonly (CollectionFiles & { readonly source: string; readonly commit?: string })[]> => {
  const shown = withoutUrlCredentials(source);
  const path = resolve(around.cwd, source);
  switch (type) {
    case 'git': {
      const { url, folder, revision } = repositoryOf(source, version);
      using checkout = await checkOut(url, commit ?? revision, around);
      return collectionsIn(join(checkout.folder, folder), shown).map(files => ({ ...files, source: shown, commit: checkout.commit }));
    }
    case 'url': {
      const archive = await download(source, around);
      if (!archive) throw new KplayError('E_GALAXY', `no collection found at ${shown}`, { at });
      return [{ ...publishedFiles(await readArchive(archive, shown), shown), source: shown }];
    }
    case 'file':
      if (!existsSync(path)) throw new KplayError('E_GALAXY', `no collection found at ${path}`, { at });
      return [{ ...publishedFiles(await readArchive(readFileSync(path), shown), shown), source: shown }];
    default:
      return collectionsIn(path, shown).map(files => ({ ...files, source: shown }));
  }
};

/** `git+URL#/directory/,version`, of which only the URL has to be. */
const repositoryOf = (source: string, version: string | undefined): { url: string; folder: string; revision: string | undefined } => {
  const [, address = '', named] = /^(?:git\+)?([^,]*)(?:,(.*))?$/s.exec(source) ?? [];
  const [url = '', folder = ''] = address.split('#');
  const revision = named ?? version;
  return { url, folder: resolve('/', folder), revision: revision === 'HEAD' ? undefined : revision };
};

/** The directory itself is one, or those in it are. */
const collectionsIn = (folder: string, source: string): readonly CollectionFiles[] => {
  if (!existsSync(folder)) throw new KplayError('E_GALAXY', `the directory ${folder} for the collection ${source} does not exist`);
  const directories = isCollection(folder)
    ? [folder]
    : readdirSync(folder)
        .map(name => join(folder, name))
        .filter(isCollection);
  if (directories.length === 0) throw new KplayError('E_GALAXY', `${source} is not a collection: galaxy.yml is missing`);
  return directories.map(builtFiles);
};

/** A published version, and its digest compared. */
export const fetchPublished = async (
  name: string,
  { url, sha256 }: PublishedCollection,
  server: GalaxyServer,
): Promise<CollectionFiles> => {
  const archive = await server.download(url);
  if (!archive) throw new KplayError('E_GALAXY', `cannot download ${name}: ${url} was not found`);
  if (createHash('sha256').update(archive).digest('hex') !== sha256)
    throw new KplayError('E_GALAXY', `${url} does not match the checksum that the server published for ${name}`, {
      hint: "try again; if the mismatch persists, contact the server's administrator",
    });
  return publishedFiles(await readArchive(archive, url), url);
};

/** The directory of collections below a path, whether that is it already. */
const collectionsDirectory = (path: string): string =>
  basename(path) === 'ansible_collections' ? path : join(path, 'ansible_collections');

/** A collection that is there. */
export interface InstalledCollection extends CollectionInfo {
  readonly folder: string;
  readonly digest: string;
  /** Nobody installed it: it is the user's own. */
  readonly isOwn: boolean;
  /** Something in it is not as it was installed. */
  readonly isEdited: boolean;
}
/** In the first place that has it, as for Ansible. */
export const installedCollection = (paths: readonly string[], name: string): InstalledCollection | undefined => {
  const folder = paths.map(path => directoryOf(path, name)).find(isCollection);
  if (folder === undefined) return undefined;
  const tree = readTree(folder);
  const digest = digestOf(tree);
  const isOwn = !tree.has('MANIFEST.json');
  return { ...collectionInfo(folder), folder, digest, isOwn, isEdited: !isOwn && digest !== digestAsInstalled(tree) };
};
const digestAsInstalled = (tree: Tree): string | undefined => {
  try {
    return digestOf(publishedFiles(tree, '').tree);
  } catch {
    return undefined;
  }
};
export const directoryOf = (path: string, name: string): string => join(collectionsDirectory(path), ...name.split('.'));

/** ansible-galaxy notes beside a collection from which server it came. */
export const trackTempDirectories = (path: string, name: string): readonly string[] => {
  const collections = collectionsDirectory(path);
  const notes = existsSync(collections) ? readdirSync(collections) : [];
  return notes.filter(one => one.startsWith(`${name}-`) && one.endsWith('.info')).map(one => join(collections, one));
};
export const installInfoDirectory = (path: string, name: string, version: string): string =>
  join(collectionsDirectory(path), `${name}-${version}.info`);
export const installInfoFiles = async (
  name: string,
  version: string,
  published: PublishedCollection,
  server: GalaxyServer,
): Promise<Tree> => {
  const [namespace, short] = name.split('.');
  const said = {
    download_url: published.url,
    format_version: '1.0.0',
    name: short,
    namespace,
    server: await server.root(),
    signatures: [],
    version,
    version_url: published.href,
  };
  const lines = Object.entries(said).map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`);
  return new Map([['GALAXY.yml', { kind: 'file', bytes: Buffer.from(lines.join('')), isExecutable: false }]]);
};

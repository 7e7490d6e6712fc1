import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { compareVersions } from '../template/version.ts';
import { str } from '../value/repr.ts';
import { parseYaml } from '../yaml/parse.ts';
import { readArchive, refuseLinksOutside } from './archive.ts';
import { withoutUrlCredentials } from './url-credentials.ts';
import { type FetchContext, download } from './download.ts';
import { checkOut } from './git.ts';
import type { LockEntry } from './lock.ts';
import { type RoleRequirement, roleOf } from './requirements.ts';
import type { GalaxyServer } from './server.ts';
import { type Tree, digestOf, readTree, subtree, textAt, withoutEmptyDirectories } from './tree.ts';

/** A role as it will be installed. */
export interface FetchedRole {
  readonly tree: Tree;
  /** Empty where none was asked for, and there are none. */
  readonly version: string;
  /** Where it came from, without a login. */
  readonly source: string;
  readonly commit?: string;
}

/** Gets a role from wherever its requirement says, and of a lock's choice just that. Fails with E_GALAXY or E_CONNECT. */
export const fetchRole = async (
  role: RoleRequirement,
  locked: Pick<LockEntry, 'version' | 'commit'> | undefined,
  server: GalaxyServer,
  around: FetchContext,
): Promise<FetchedRole> => {
  const { name, src, scm, version = '' } = role;
  const fetched = { version, source: withoutUrlCredentials(src) };
  if (scm !== undefined) {
    if (scm !== 'git') throw new KplayError('E_GALAXY', `${name} is in a ${scm} repository, but kplay supports only git`, { at: role.at });
    using checkout = await checkOut(src, locked?.commit ?? role.version, around);
    return { ...fetched, commit: checkout.commit, tree: roleIn(await readArchive(await checkout.archive(), src), name) };
  }
  const path = resolve(around.cwd, src);
  if (existsSync(path)) {
    const tree = statSync(path).isDirectory() ? readTree(path, one => one === '.git') : await readArchive(readFileSync(path), src);
    return { ...fetched, tree: roleIn(tree, name) };
  }
  const published = src.includes('://')
    ? { version, url: src }
    : await publishedRole({ ...role, ...(locked && { version: locked.version }) }, server);
  const archive = await download(published.url, around);
  if (!archive) throw new KplayError('E_GALAXY', `no role found at ${withoutUrlCredentials(published.url)}`, { at: role.at });
  const source = withoutUrlCredentials(published.url);
  return { version: published.version, source, tree: roleIn(await readArchive(archive, source), name) };
};

const publishedRole = async ({ src, version, at }: RoleRequirement, server: GalaxyServer): Promise<{ version: string; url: string }> => {
  const role = await server.role(src);
  if (!role) throw new KplayError('E_GALAXY', `${server.settings.url} has no role ${src}`, { at });
  const names = role.versions.map(({ name }) => name);
  if (version !== undefined && version !== 'master' && names.length > 0 && !names.includes(version))
    throw new KplayError('E_GALAXY', `version ${version} of the role ${src} was not found`, {
      at,
      hint: `available versions: ${names.join(', ')}`,
    });
  const chosen = version ?? names.toSorted((a, b) => compareVersions(a, b, 'loose')).at(-1) ?? role.branch ?? 'master';
  return { version: chosen, url: role.archiveOf(chosen) };
};

const META = /(?:^|\/)meta\/main\.ya?ml$/;
/** The part of a tree that is the role: the outermost directory with a meta/main.yml. */
const roleIn = (tree: Tree, name: string): Tree => {
  const directories = [...tree.keys()].filter(path => META.test(path)).map(path => path.replace(META, ''));
  const [directory] = directories.toSorted((a, b) => a.length - b.length);
  if (directory === undefined) throw new KplayError('E_GALAXY', `${name} is not a role: meta/main.yml is missing`);
  return withoutEmptyDirectories(refuseLinksOutside(subtree(tree, directory), name));
};

export const isRole = (tree: Tree): boolean => tree.has('meta/main.yml') || tree.has('meta/main.yaml');

/** The roles that a role needs and that Galaxy or a repository has; others lie beside it. */
export const dependenciesOf = (tree: Tree, name: string): readonly RoleRequirement[] =>
  ['meta/main', 'meta/requirements'].flatMap(file => {
    const path = [`${file}.yml`, `${file}.yaml`].find(one => tree.has(one));
    if (path === undefined) return [];
    const root = parseYaml(textAt(tree, path) ?? '', `${name}/${path}`);
    const list = file === 'meta/main' ? root.get('dependencies') : root;
    return (list?.items() ?? []).map(roleOf).filter(role => role.scm !== undefined || role.name.includes('.') || role.src.includes('.'));
  });

/** In a role that was installed. */
export const INSTALL_INFO = 'meta/.galaxy_install_info';
/** With what ansible-galaxy leaves in a role that it has installed, and looks for; the digest is kplay's. */
export const withInstallInfo = (tree: Tree, version: string, now: Date): Tree => {
  const info = { install_date: now.toUTCString(), version, digest: digestOf(tree) };
  const lines = Object.entries(info).map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`);
  return new Map([...tree, [INSTALL_INFO, { kind: 'file', bytes: Buffer.from(lines.join('')), isExecutable: false }]]);
};

/** A role that is there. */
export interface InstalledRole {
  readonly tree: Tree;
  readonly digest: string;
  /** Undefined where nobody installed it: it is the user's own. */
  readonly version?: string;
  /** Something in it is not as it was installed. */
  readonly isEdited: boolean;
}
/** What is in a role's directory; undefined where there is nothing. */
export const installedRole = (directory: string): InstalledRole | undefined => {
  if (!existsSync(directory)) return undefined;
  if (!statSync(directory).isDirectory()) throw new KplayError('E_GALAXY', `${directory} is a file, not a role directory`);
  const tree = readTree(directory);
  if (tree.size === 0) return undefined;
  const digest = digestOf(tree);
  const text = textAt(tree, INSTALL_INFO);
  if (text === undefined) return { tree, digest, isEdited: false };
  const info = parseYaml(text, join(directory, INSTALL_INFO));
  const [version, before] = ['version', 'digest'].map(key => str(info.get(key)?.value ?? ''));
  return { tree, digest, version: version!, isEdited: before !== '' && before !== digest };
};

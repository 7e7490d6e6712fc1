import { createHash } from 'node:crypto';
import { lstatSync, readFileSync, readdirSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';

/** What stands at one path of a tree. */
export type Entry =
  | { readonly kind: 'file'; readonly bytes: Uint8Array; readonly isExecutable: boolean }
  | { readonly kind: 'folder' }
  | { readonly kind: 'link'; readonly to: string };
/** A directory's whole content by relative paths, parents before what is in them. */
export type Tree = ReadonlyMap<string, Entry>;

/** Reads a directory, without what `isLeftOut` says. Pipes, sockets and devices are never part of it. */
export const readTree = (root: string, isLeftOut: (path: string, isFolder: boolean) => boolean = () => false): Tree => {
  const tree = new Map<string, Entry>();
  const read = (directory: string): void => {
    for (const name of readdirSync(join(root, directory)).toSorted()) {
      const path = join(directory, name);
      const stat = lstatSync(join(root, path));
      const entry = entryOf(join(root, path), stat);
      if (!entry || isLeftOut(path, stat.isDirectory())) continue;
      tree.set(path, entry);
      if (entry.kind === 'folder') read(path);
    }
  };
  read('');
  return tree;
};
const entryOf = (file: string, stat: ReturnType<typeof lstatSync> & object): Entry | undefined => {
  if (stat.isSymbolicLink()) return { kind: 'link', to: readlinkSync(file) };
  if (stat.isDirectory()) return { kind: 'folder' };
  return stat.isFile() ? { kind: 'file', bytes: readFileSync(file), isExecutable: (Number(stat.mode) & 0o100) !== 0 } : undefined;
};

/** What is in one directory of a tree, by paths relative to that. */
export const subtree = (tree: Tree, directory: string): Tree =>
  directory === ''
    ? tree
    : new Map([...tree].flatMap(([path, entry]) => (path.startsWith(`${directory}/`) ? [[path.slice(directory.length + 1), entry]] : [])));

export const withoutEmptyDirectories = (tree: Tree): Tree => {
  const full = new Set([...tree].flatMap(([path, { kind }]) => (kind === 'folder' ? [] : directoriesOf(path))));
  return new Map([...tree].filter(([path, { kind }]) => kind !== 'folder' || full.has(path)));
};
/** All directories that a path lies in, the outermost first. */
export const directoriesOf = (path: string): readonly string[] => {
  const parts = path.split('/');
  return parts.slice(1).map((_, at) => parts.slice(0, at + 1).join('/'));
};

export const textAt = (tree: Tree, path: string): string | undefined => {
  const entry = tree.get(path);
  return entry?.kind === 'file' ? new TextDecoder().decode(entry.bytes) : undefined;
};

/** Paths of links that lead out of the tree, by way of others too. */
export const linksOutside = (tree: Tree): readonly string[] =>
  [...tree].flatMap(([path, entry]) => (entry.kind === 'link' && !staysInside(tree, path) ? [path] : []));

/** As many links as Linux follows (path_resolution(7)). */
const MAX_LINKS = 40;
const staysInside = (tree: Tree, link: string): boolean => {
  const ahead = link.split('/');
  const at: string[] = [];
  for (let followed = 0; ahead.length > 0;) {
    const part = ahead.shift()!;
    if (part === '..' && at.pop() === undefined) return false;
    if (part === '' || part === '.' || part === '..') continue;
    const entry = tree.get([...at, part].join('/'));
    if (entry?.kind !== 'link') at.push(part);
    else if (entry.to.startsWith('/') || (followed += 1) > MAX_LINKS) return false;
    else ahead.unshift(...entry.to.split('/'));
  }
  return true;
};

/** What an installation writes itself, or Python: it differs between machines that have the same. */
const OWN_FILES = /^(?:meta\/\.galaxy_install_info|MANIFEST\.json|FILES\.json)$|(?:^|\/)__pycache__(?:\/|$)|\.pyc$/;
/** SHA-256 over every file's and link's path, kind and content. Directories count for what is in them. */
export const digestOf = (tree: Tree): string => {
  const hash = createHash('sha256');
  for (const [path, entry] of [...tree].toSorted(([a], [b]) => (a < b ? -1 : 1))) {
    if (entry.kind === 'folder' || OWN_FILES.test(path)) continue;
    const content = entry.kind === 'link' ? entry.to : entry.bytes;
    const kind = entry.kind === 'link' ? 'link' : entry.isExecutable ? 'program' : 'file';
    hash.update(`${JSON.stringify([path, kind, createHash('sha256').update(content).digest('hex')])}\n`);
  }
  return hash.digest('hex');
};

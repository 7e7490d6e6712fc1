import { Parser, type ReadEntry } from 'tar';
import { KplayError } from '../../model/errors.ts';
import { decompress } from './decompress.ts';
import { type Entry, type Tree, directoriesOf, linksOutside } from './tree.ts';

/**
 * What a tar archive holds, compressed or not. Fails with E_GALAXY where it is none, or where anything in it would leave the directory that
 * it is unpacked to, or is neither file, directory nor link. `name` is for messages.
 */
export const readArchive = async (archive: Uint8Array, name: string): Promise<Tree> => {
  const refuse = (why: string): KplayError => new KplayError('E_GALAXY', `cannot unpack ${name}: ${why}`);
  const members = await membersOf(await decompress(archive, name)).catch((error: Error) => {
    throw refuse(`not a tar archive (${error.message.replace(/^TAR_\w+: /, '')})`);
  });
  const entries = new Map<string, Entry>();
  for (const { header, chunks } of members) {
    const path = normalPath(header.path);
    if (path.startsWith('/') || path.split('/').includes('..')) throw refuse(`${header.path} is outside the archive's directory`);
    const entry = entryOf(header, chunks, entries);
    if (!entry) throw refuse(`${path} is not a file, directory or link`);
    if (path !== '') entries.set(path, entry);
  }
  const tree = withDirectories(entries);
  const below = [...tree.keys()].find(path => directoriesOf(path).some(parent => tree.get(parent)?.kind !== 'folder'));
  if (below !== undefined) throw refuse(`the parent of ${below} is not a directory`);
  return tree;
};

/** Fails where links lead out of a tree that was unpacked; `name` is for the message. */
export const refuseLinksOutside = (tree: Tree, name: string): Tree => {
  const [outside] = linksOutside(tree);
  if (outside !== undefined) throw new KplayError('E_GALAXY', `cannot unpack ${name}: the link ${outside} points outside the archive`);
  return tree;
};

interface Member {
  readonly header: ReadEntry;
  readonly chunks: readonly Buffer[];
}
const membersOf = async (archive: Uint8Array): Promise<readonly Member[]> => {
  const members: Member[] = [];
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const parser = new Parser({
    strict: true,
    onReadEntry: header => {
      const chunks: Buffer[] = [];
      members.push({ header, chunks });
      header.on('data', chunk => chunks.push(chunk));
    },
  });
  parser.on('end', resolve);
  parser.on('error', reject);
  parser.end(Buffer.from(archive));
  await promise;
  return members;
};

const entryOf = (
  { type, mode = 0, linkpath = '' }: ReadEntry,
  chunks: readonly Buffer[],
  before: ReadonlyMap<string, Entry>,
): Entry | undefined => {
  switch (type) {
    case 'File':
    case 'OldFile':
    case 'ContiguousFile':
      return { kind: 'file', bytes: Buffer.concat(chunks), isExecutable: (mode & 0o100) !== 0 };
    case 'Directory':
      return { kind: 'folder' };
    case 'SymbolicLink':
      return { kind: 'link', to: linkpath };
    // A second name of a file that came before.
    case 'Link':
      return before.get(normalPath(linkpath));
    default:
      return undefined;
  }
};

/** Without `.` and doubled or last slashes. */
const normalPath = (path: string): string => {
  const parts = path.split('/').filter(part => part !== '' && part !== '.');
  return (path.startsWith('/') ? '/' : '') + parts.join('/');
};
/** With the directories that an archive need not name, before what is in them. */
const withDirectories = (entries: ReadonlyMap<string, Entry>): Tree => {
  const tree = new Map<string, Entry>();
  for (const [path, entry] of entries) {
    for (const parent of directoriesOf(path)) if (!tree.has(parent)) tree.set(parent, entries.get(parent) ?? { kind: 'folder' });
    tree.set(path, entry);
  }
  return tree;
};

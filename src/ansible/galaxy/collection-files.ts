import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { parseJson } from '../../model/json.ts';
import { fnmatch } from '../value/text/fnmatch.ts';
import { toPlain } from '../value/plain.ts';
import { parseYaml } from '../yaml/parse.ts';
import { refuseLinksOutside } from './archive.ts';
import { type Entry, type Tree, linksOutside, readTree, textAt } from './tree.ts';

/** What a collection says of itself. */
export interface CollectionInfo {
  /** `namespace.name` */
  readonly name: string;
  /** `*` where its source says none. */
  readonly version: string;
  /** Ranges by name. */
  readonly dependencies: Readonly<Record<string, string>>;
}
export interface CollectionFiles extends CollectionInfo {
  readonly tree: Tree;
}

const text = z.union([z.string(), z.number()]).transform(String);
const texts = z.union([text.transform(one => [one]), z.array(text)]).nullish();
const INFO = z.looseObject({
  namespace: z.string().regex(/^\w+$/),
  name: z.string().regex(/^\w+$/),
  version: text.nullish(),
  dependencies: z.record(z.string(), text).nullish(),
});
const MANIFEST = z.looseObject({
  collection_info: INFO,
  file_manifest_file: z.looseObject({ chksum_sha256: z.string().nullish() }).optional(),
});
const FILES = z.object({ files: z.array(z.object({ name: z.string(), ftype: z.string(), chksum_sha256: z.string().nullish() })) });

const described = (info: z.infer<typeof INFO>): CollectionInfo => ({
  name: `${info.namespace}.${info.name}`,
  version: info.version ?? '*',
  dependencies: info.dependencies ?? {},
});
const sha256 = (bytes: Uint8Array | string): string => createHash('sha256').update(bytes).digest('hex');

/** A collection as it is published: what its own list names, and each file as that says. Fails with E_GALAXY. */
export const publishedFiles = (archive: Tree, source: string): CollectionFiles => {
  const refuse = (why: string): KplayError => new KplayError('E_GALAXY', `${source} is not a complete collection: ${why}`);
  const manifest = MANIFEST.safeParse(parseJson(textAt(archive, 'MANIFEST.json') ?? ''));
  if (!manifest.success) throw refuse('MANIFEST.json is missing or invalid');
  const list = textAt(archive, 'FILES.json') ?? '';
  const expected = manifest.data.file_manifest_file?.chksum_sha256;
  const files = FILES.safeParse(parseJson(list));
  if (!files.success || (expected && expected !== sha256(list))) throw refuse('FILES.json does not match the checksum in MANIFEST.json');
  const named = files.data.files.flatMap(({ name, ftype, chksum_sha256: digest }): [string, Entry][] => {
    if (name === '.') return [];
    const entry = archive.get(name) ?? (ftype === 'dir' ? { kind: 'folder' } : undefined);
    if (!entry) throw refuse(`${name} is missing`);
    if (entry.kind === 'file' && digest && digest !== sha256(entry.bytes)) throw refuse(`${name} does not match its published checksum`);
    return [[name, entry]];
  });
  const own = ['MANIFEST.json', 'FILES.json'].map((name): [string, Entry] => [name, archive.get(name)!]);
  return { ...described(manifest.data.collection_info), tree: refuseLinksOutside(new Map([...own, ...named]), source) };
};

/** What a build leaves out wherever it is, and by its path. */
const TOOL_DIRECTORIES = ['CVS', '.bzr', '.hg', '.git', '.svn', '__pycache__', '.tox'];
const NOT_BUILT = ['MANIFEST.json', 'FILES.json', 'galaxy.yml', 'galaxy.yaml', '.git', '*.pyc', '*.retry', 'tests/output'];

/**
 * A collection made of its source, or of where it is installed, as `ansible-galaxy collection build` makes it. Of galaxy.yml's `manifest`, which leaves out what
 * is of no use to those who install it, nothing is heeded.
 */
export const builtFiles = (directory: string): CollectionFiles => {
  const { build_ignore: ignored, ...info } = sourceInfo(directory);
  const patterns = [...NOT_BUILT, `${info.namespace}-${info.name}-*.tar.gz`, ...(ignored ?? [])].map(fnmatch);
  const all = readTree(directory, (path, isFolder) => {
    const isTool = isFolder && TOOL_DIRECTORIES.includes(path.split('/').at(-1)!);
    return isTool || patterns.some(pattern => pattern.test(path));
  });
  // They lead to what only the author has.
  const outside = new Set(linksOutside(all));
  const tree = new Map([...all].filter(([path]) => !outside.has(path)));
  const list = json({
    files: [{ name: '.', ftype: 'dir', ...checksum(undefined) }, ...[...tree.keys()].map(path => listed(directory, path))],
    format: 1,
  });
  const manifest = json({
    collection_info: manifestInfo(info),
    file_manifest_file: { name: 'FILES.json', ftype: 'file', ...checksum(sha256(list)) },
    format: 1,
  });
  const file = (content: string): Entry => ({ kind: 'file', bytes: Buffer.from(content), isExecutable: false });
  return { ...described(info), tree: new Map([['MANIFEST.json', file(manifest)], ['FILES.json', file(list)], ...tree]) };
};

/** What a directory with a MANIFEST.json or a galaxy.yml is. */
export const collectionInfo = (directory: string): CollectionInfo => described(sourceInfo(directory));

const checksum = (digest: string | undefined): object => ({
  chksum_type: digest === undefined ? null : 'sha256',
  chksum_sha256: digest ?? null,
  format: 1,
});
/** Links are listed as what they lead to. */
const listed = (directory: string, path: string): object => {
  const place = join(directory, path);
  const isFolder = existsSync(place) && statSync(place).isDirectory();
  const digest = isFolder || !existsSync(place) ? undefined : sha256(readFileSync(place));
  return { name: path, ftype: isFolder ? 'dir' : 'file', ...checksum(digest) };
};
const json = (value: unknown): string => JSON.stringify(value, undefined, 1);

const SOURCE = INFO.extend({ authors: texts, license: texts, tags: texts, build_ignore: texts });
type SourceInfo = z.infer<typeof SOURCE>;
const sourceInfo = (directory: string): SourceInfo => {
  const installed = join(directory, 'MANIFEST.json');
  const source = join(directory, 'galaxy.yml');
  const [file, given] = existsSync(installed)
    ? [installed, MANIFEST.safeParse(parseJson(readFileSync(installed, 'utf8'))).data?.collection_info]
    : [source, toPlain(parseYaml(readFileSync(source, 'utf8'), source).value)];
  const read = SOURCE.safeParse(given);
  if (read.success) return read.data;
  throw new KplayError('E_GALAXY', `${file} lacks a valid namespace, name or version`, { detail: z.prettifyError(read.error) });
};

/** The order is that of published collections. */
const manifestInfo = (info: SourceInfo): object => ({
  namespace: info.namespace,
  name: info.name,
  version: info.version ?? '*',
  authors: info.authors ?? [],
  readme: info['readme'] ?? null,
  tags: info.tags ?? [],
  description: info['description'] ?? null,
  license: info.license ?? [],
  license_file: info['license_file'] || null,
  dependencies: info.dependencies ?? {},
  repository: info['repository'] ?? null,
  documentation: info['documentation'] ?? null,
  homepage: info['homepage'] ?? null,
  issues: info['issues'] ?? null,
});

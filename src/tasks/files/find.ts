import { basename, dirname, normalize } from 'node:path/posix';
import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { ActionContext, Fields } from '../../model/module.ts';
import type { Probe } from '../../model/probe.ts';
import { content } from '../../hosts/probes/content.ts';
import { digests } from '../../hosts/probes/digest.ts';
import { literalPath } from '../../hosts/shell/path.ts';
import { type Node, type Stat, stat } from '../../hosts/probes/stat.ts';
import { clock } from '../../hosts/probes/time.ts';
import { treeSubject, type Entry, type Tree, tree } from '../../hosts/probes/tree.ts';
import { fnmatch } from '../../ansible/value/text/fnmatch.ts';
import { linesWithEnds } from '../../ansible/value/text/lines.ts';
import { pythonRegex } from '../../ansible/value/text/python-regex.ts';
import { decodeText, isKnownEncoding } from '../arguments/encoding.ts';
import { argsOf, bool, choice, int, list, listOf, mode, optional, path, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';
import { permissions } from '../arguments/mode.ts';
import { statInfo } from './stat-info.ts';

const args = argsOf(() => ({
  paths: listOf(path).describe('Directories to search.'),
  patterns: list.default([]).describe('Globs of names, or regular expressions with use_regex. Unset: all names.'),
  excludes: optional(list).describe('Globs or regular expressions of names to exclude.'),
  use_regex: bool.default(false).describe('Patterns are Python regular expressions that match from the start of the name.'),
  contains: optional(str).describe('Python regular expression that must match at the start of a line in the file. Applies to files only.'),
  read_whole_file: bool.default(false).describe('Match `contains` against the whole file instead of each line.'),
  file_type: choice('any', 'directory', 'file', 'link').default('file').describe('Type of file to find.'),
  age: optional(str).describe('Minimum age, such as 30, 2d or 1w, or maximum age if negative. Units: s, m, h, d, w.'),
  age_stamp: choice('atime', 'ctime', 'mtime').default('mtime').describe('Timestamp that `age` is compared with.'),
  size: optional(str).describe('Minimum size, such as 10k or 1g, or maximum size if negative. Units: b, k, m, g, t.'),
  recurse: bool.default(false).describe('Search subdirectories.'),
  depth: optional(int).describe('Maximum depth with `recurse`.'),
  hidden: bool.default(false).describe('Include names that begin with a dot.'),
  follow: bool.default(false).describe('Follow symlinks to directories.'),
  get_checksum: bool.default(false).describe('Return the SHA-1 checksum of each file.'),
  mode: optional(mode).describe('Permissions, octal or symbolic.'),
  exact_mode: bool.default(true).describe('Require exactly `mode`. If false, any of its permission bits is a match.'),
  encoding: optional(str).describe('Encoding of the files that `contains` searches. Unset: utf-8.'),
  limit: optional(int).describe('Maximum number of matches.'),
}));
type Args = z.output<typeof args>;

const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400, w: 604_800 };
const BYTES: Readonly<Record<string, number>> = { b: 1, k: 1024, m: 1024 ** 2, g: 1024 ** 3, t: 1024 ** 4 };

const measure = (what: string, text: string | undefined, units: Readonly<Record<string, number>>): number | undefined => {
  if (text === undefined) return undefined;
  const [, number = '', unit = ''] = /^(-?\d+)([a-z])?$/.exec(text.toLowerCase()) ?? [];
  const factor = unit === '' ? 1 : units[unit];
  if (number === '' || factor === undefined)
    throw new KplayError('E_ARGS', `failed to process ${what}`, { detail: text, fields: { [what]: text } });
  return Number(number) * factor;
};
/** At least, or at most where the limit is negative. */
const within = (value: number, limit: number | undefined): boolean =>
  limit === undefined || (limit >= 0 ? value >= limit : value <= Math.abs(limit));

const nameTest = ({ patterns, excludes, use_regex }: Args): ((name: string) => boolean) => {
  const tests = (texts: readonly string[]) =>
    texts.map((text): ((name: string) => boolean) => {
      const pattern = use_regex ? pythonRegex(text) : fnmatch(text);
      return name => pattern.exec(name)?.index === 0;
    });
  const wanted = tests(patterns.length === 0 ? [use_regex ? '.*' : '*'] : patterns);
  const unwanted = tests(excludes ?? []);
  return name => wanted.some(test => test(name)) && !unwanted.some(test => test(name));
};

const modeTest = ({ mode: wanted = '', exact_mode }: Args): ((node: Node) => boolean) => {
  if (wanted === '') return () => true;
  const bits = permissions(wanted, { bits: 0, directory: false, umask: 0 });
  return node => (exact_mode ? node.bits === bits : (node.bits & bits) > 0);
};

/** Entries in the order of Python's os.walk: of each directory what is no directory, then directories, then what is in those. */
const inWalkOrder = (entries: readonly Entry[]): readonly (readonly Entry[])[] => {
  const directories = Map.groupBy(entries, entry => dirname(entry.path));
  const inOrder: (readonly Entry[])[] = [];
  const visit = (folder: readonly Entry[]): void => {
    const isFolder = ({ path: at, node }: Entry): boolean => node.type === 'directory' || directories.has(at);
    const inner = folder.filter(isFolder);
    inOrder.push([...folder.filter(entry => !isFolder(entry)), ...inner]);
    for (const { path: at } of inner) {
      const next = directories.get(at);
      if (next) visit(next);
    }
  };
  const [top] = directories.values();
  if (top) visit(top);
  return inOrder;
};

interface SearchResult {
  readonly entries: readonly Entry[];
  readonly examined: number;
  /** The limit was reached, and the rest was not searched. */
  readonly full: boolean;
  readonly closed: Readonly<Record<string, string>>;
  /** Why it ended before that. */
  readonly stopped?: string;
}

/** All conditions, except on the files' content. */
const metadataTest = (params: Args, now: number): ((entry: Entry) => boolean) => {
  const [age, size] = [measure('age', params.age, SECONDS), measure('size', params.size, BYTES)];
  const [named, moded] = [nameTest(params), modeTest(params)];
  const typed = ({ type }: Node): boolean => params.file_type === 'any' || type === params.file_type;
  const sized = (node: Node): boolean => node.type !== 'file' || within(node.sizeBytes, size);
  return ({ path: at, node }) =>
    (params.hidden || !basename(at).startsWith('.')) &&
    typed(node) &&
    named(basename(at)) &&
    within(now - node[params.age_stamp], age) &&
    sized(node) &&
    moded(node);
};

/** Why it cannot be told, where the file is in another encoding. */
const contentMatches = ({ contains = '', read_whole_file, encoding }: Args, at: string, bytes: Buffer): boolean | string => {
  if (!isKnownEncoding(encoding ?? 'utf-8')) return `unknown encoding: ${encoding}`;
  // Python reads text with universal newlines.
  const text = decodeText(bytes, encoding ?? 'utf-8')?.replaceAll(/\r\n?/g, '\n');
  const name = encoding ?? 'None (default determined by the Python built-in function "open")';
  if (text === undefined) return `Failed to read the file ${at} due to an encoding error. current encoding: ${name}`;
  const pattern = pythonRegex(contains);
  if (read_whole_file) return pattern.test(text);
  return linesWithEnds(text).some(line => pattern.exec(line)?.index === 0);
};

/** The entries that the user of the task may not read. The host is asked only about those that are not readable for all. */
const unreadable = async (entries: readonly Entry[], context: ActionContext): Promise<readonly Entry[]> => {
  const doubtful = entries.filter(({ node }) => (node.bits & 0o444) !== 0o444);
  const seen = doubtful.length === 0 ? [] : await context.observe<readonly Stat[]>(looks(doubtful, stat));
  return doubtful.filter((_, i) => seen[i]?.access.read === false);
};
/** What Python reports for directories that it cannot list. */
const denied = (paths: readonly string[]): Readonly<Record<string, string>> =>
  Object.fromEntries(paths.map(at => [at, `[Errno 13] Permission denied: '${at}'`]));

const looks = <Seen>(entries: readonly Entry[], kind: Probe<Seen>['kind']): readonly Probe<Seen>[] =>
  entries.map(({ path: at }) => ({ kind, subject: literalPath(at) }));

/** Directory by directory until the limit. A directory just below the depth is still counted, as in Ansible. */
const searchOne = async (
  params: Args,
  root: string,
  entries: readonly Entry[],
  now: number,
  left: number,
  context: ActionContext,
): Promise<SearchResult> => {
  const passes = metadataTest(params, now);
  const deepest = params.recurse && params.depth ? levels(root) + params.depth : Number.POSITIVE_INFINITY;
  // Like Ansible, it compares the normalized path with the directory as it was given, so `.` is searched one level deeper.
  const reached = entries.filter(entry => levels(normalize(entry.path)) <= deepest);
  const inside = params.contains !== undefined && params.file_type === 'file';
  const passed = reached.filter(passes);
  const isEntered = ({ node }: Entry): boolean => params.recurse && node.type === 'directory';
  const blocked = new Set(await unreadable([...reached.filter(isEntered), ...(inside ? passed : [])], context));
  const wanted = inside ? passed.filter(entry => !blocked.has(entry)) : passed;
  const contents = inside ? await context.observe<readonly (Buffer | undefined)[]>(looks(wanted, content)) : [];
  const texts = new Map(wanted.map((entry, i) => [entry, contents[i] ?? Buffer.alloc(0)]));
  const closed = denied([...blocked].filter(isEntered).map(entry => entry.path));
  const found: Entry[] = [];
  let examined = 0;
  for (const folder of inWalkOrder(entries)) {
    examined += folder.length;
    for (const entry of folder) {
      const bytes = texts.get(entry);
      const held = bytes !== undefined && (!inside || contentMatches(params, entry.path, bytes));
      // A file that cannot be read ends the search below its path, as in Ansible.
      if (typeof held === 'string') return { entries: found, examined, full: false, closed, stopped: held };
      if (held) found.push(entry);
    }
    if (found.length >= left) return { entries: found.slice(0, left), examined, full: true, closed };
  }
  return { entries: found, examined, full: false, closed };
};
const levels = (at: string): number => at.replace(/\/+$/, '').split('/').length;

/** ansible.builtin.find. */
export const find = defineAction({
  name: 'find',
  summary: 'Find files by name, age, size, content and more.',
  args,
  aliases: { name: 'paths', path: 'paths', pattern: 'patterns', exclude: 'excludes' },
  async run(params, context) {
    const { paths, recurse, depth, follow, limit = Number.POSITIVE_INFINITY } = params;
    if (limit <= 0) throw new KplayError('E_ARGS', `limit cannot be ${limit} (use None for unlimited)`);
    const deep = recurse ? depth && depth + 1 : 1;
    const trees = await context.observe<readonly (Tree | undefined)[]>(
      paths.map(at => ({ kind: tree, subject: treeSubject(at, follow ? 'L' : 'P', deep) })),
    );
    const now = params.age === undefined ? 0 : await context.observe<number>({ kind: clock, subject: '' });
    const skipped: Record<string, string> = {};
    const all = { entries: [] as Entry[], examined: 0, full: false, closed: {} };
    for (const [i, seen] of trees.entries()) {
      const at = paths[i] ?? '';
      try {
        if (seen === undefined) throw new KplayError('E_STATE', `'${at}' is not a directory`);
        const found = await searchOne(params, seen.root, seen.entries, now, limit - all.entries.length, context);
        all.entries.push(...found.entries);
        all.examined += found.examined;
        all.full ||= found.full;
        Object.assign(all.closed, found.closed, denied(seen.isClosed ? [at] : []));
        if (found.stopped !== undefined) skipped[at] = found.stopped;
      } catch (error) {
        if (!(error instanceof KplayError) || error.code !== 'E_STATE') throw error;
        skipped[at] = error.message;
      }
    }
    return report(all, skipped, await checksums(params, all.entries, context));
  },
});

const checksums = async (
  { get_checksum, file_type }: Args,
  files: readonly Entry[],
  { observe }: ActionContext,
): Promise<ReadonlyMap<string, string>> => {
  const regular = get_checksum && (file_type === 'any' || file_type === 'file') ? files.filter(({ node }) => node.type === 'file') : [];
  const sums = await observe<readonly (string | undefined)[]>(looks(regular, digests.sha1));
  return new Map(regular.map(({ path: at }, i) => [at, sums[i] ?? '']));
};

const report = (
  { entries, examined, full, closed }: SearchResult,
  skipped: Readonly<Record<string, string>>,
  sums: ReadonlyMap<string, string>,
): Fields => {
  const warnings = Object.entries(skipped).map(([at, why]) => `Skipped '${at}' path due to this access issue: ${why}\n`);
  const msg = full ? 'Limit of matches reached' : 'All paths examined';
  return {
    changed: false,
    files: entries.map(({ path: at, node }) => {
      const sum = sums.get(at);
      const names = {
        pw_name: node.owner === String(node.uid) ? '' : node.owner,
        gr_name: node.group === String(node.gid) ? '' : node.group,
      };
      return { path: normalize(at), ...statInfo(node), ...names, ...(sum !== undefined && { checksum: sum }) };
    }),
    matched: entries.length,
    examined,
    msg: warnings.length > 0 ? 'Not all paths examined, check warnings for details' : msg,
    skipped_paths: { ...closed, ...skipped },
    ...(warnings.length > 0 && { warnings }),
  };
};

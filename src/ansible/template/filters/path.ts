import { posix } from 'node:path';
import { Moment } from '../../value/datetime.ts';
import { toText } from '../../value/repr.ts';
import { requireDefined, evaluationError } from '../../value/errors.ts';
import { isSequence, isText, textOf, typeName } from '../../value/kinds.ts';
import { Tuple, type Value } from '../../value/value.ts';
import type { Filter, EvaluationContext } from '../evaluation.ts';
import { type Filters, defineFilter } from './define.ts';

const pathOf = (input: Value): string => {
  const value = requireDefined(input);
  if (isText(value) || value instanceof Moment) return toText(value);
  throw evaluationError(`expected str, bytes or os.PathLike object, not ${typeName(value)}`);
};

/** Python's os.path.dirname: no `.` for a bare name, slashes kept at the root. */
const dirname = (path: string): string => {
  const head = path.slice(0, path.lastIndexOf('/') + 1);
  return /^\/*$/.test(head) ? head : head.replace(/\/+$/, '');
};
/** The dots that a name starts with begin no extension. */
const splitExtension = (path: string): Tuple => {
  const dot = /[^.].*\./s.test(path.slice(path.lastIndexOf('/') + 1)) ? path.lastIndexOf('.') : path.length;
  return Tuple.fromItems([path.slice(0, dot), path.slice(dot)]);
};
/** Python's ntpath.split, with the drive or UNC share apart. */
const splitWindows = (path: string): { readonly drive: string; readonly directory: string; readonly name: string } => {
  const [, drive = '', directory = '', name = ''] =
    /^([\\/]{2}(?:\?[\\/]UNC[\\/])?[^\\/]*(?:[\\/][^\\/]*)?|.:)?(.*[\\/])?(.*)$/is.exec(path) ?? [];
  return { drive, directory, name };
};
/** Python's os.path.join: an absolute part starts anew. */
const join = (parts: readonly string[]): string => {
  if (parts.length === 0) throw evaluationError("join() missing 1 required positional argument: 'a'");
  return parts.reduce((path, part) => (part.startsWith('/') ? part : path === '' || path.endsWith('/') ? path + part : `${path}/${part}`));
};
/** Python's os.path.normpath: two leading slashes are kept. */
const normalize = (path: string): string => {
  if (path === '') return '.';
  const normal = posix.normalize(path).replace(/(?<=.)\/+$/, '');
  return /^\/\/(?!\/)/.test(path) ? `/${normal}` : normal;
};
const commonPath = (paths: readonly string[]): string => {
  const [first] = paths;
  if (first === undefined) throw evaluationError('commonpath() arg is an empty sequence');
  if (paths.some(path => path.startsWith('/') !== first.startsWith('/'))) throw evaluationError("Can't mix absolute and relative paths");
  const split = paths.map(path => path.split('/').filter(part => part !== '' && part !== '.'));
  const [shortest = []] = split.toSorted((a, b) => a.length - b.length);
  const same = shortest.findIndex((part, at) => split.some(parts => parts[at] !== part));
  return (first.startsWith('/') ? '/' : '') + shortest.slice(0, same < 0 ? shortest.length : same).join('/');
};

const homeOf = (user: string, { io }: EvaluationContext): string | undefined =>
  io
    .readFile('/etc/passwd')
    .toString()
    .split('\n')
    .map(line => line.split(':'))
    .find(([name]) => name === user)?.[5];
export const expandUser = (path: string, context: EvaluationContext): string => {
  return (
    path.replace(/^~([^/]*)/, (whole, user: string) => {
      const home = user === '' ? context.io.env('HOME') : homeOf(user, context);
      return home === undefined ? whole : home.replace(/\/+$/, '');
    }) || (path === '' ? '' : '/')
  );
};
export const expandVars = (path: string, context: EvaluationContext): string =>
  path.replace(/\$(?:(\w+)|\{([^}]*)\})/g, (whole, bare?: string, braced?: string) => context.io.env(bare ?? braced ?? '') ?? whole);

const of = (change: (path: string, context: EvaluationContext) => Value): Filter =>
  defineFilter([], (input, _, context) => change(pathOf(input), context));

export const pathFilters: Filters = {
  basename: of(path => path.slice(path.lastIndexOf('/') + 1)),
  dirname: of(dirname),
  splitext: of(splitExtension),
  normpath: of(normalize),
  expanduser: of(expandUser),
  expandvars: of(expandVars),
  realpath: of((path, context) => context.io.realPath(path)),
  relpath: defineFilter(
    ['start'],
    (input, [start = '.']) => posix.relative(posix.resolve(pathOf(start)), posix.resolve(pathOf(input))) || '.',
  ),
  path_join: defineFilter([], input => {
    const value = requireDefined(input);
    if (isText(value)) return textOf(value);
    if (!isSequence(value)) throw evaluationError(`|path_join expects string or sequence, got <class '${typeName(value)}'> instead.`);
    return join(value.map(pathOf));
  }),
  commonpath: defineFilter([], input => {
    const value = requireDefined(input);
    if (!isSequence(value)) throw evaluationError(`|commonpath expects sequence, got <class '${typeName(value)}'> instead.`);
    return commonPath(value.map(pathOf));
  }),
  fileglob: of((pattern, context) => context.io.glob(pattern).filter(path => context.io.kind(path, true) === 'file')),
  win_basename: of(path => splitWindows(path).name),
  win_dirname: of(path => {
    const { drive, directory } = splitWindows(path);
    return drive + (directory.replace(/[\\/]+$/, '') || directory);
  }),
  win_splitdrive: of(path => {
    const { drive, directory, name } = splitWindows(path);
    return Tuple.fromItems([drive, directory + name]);
  }),
};

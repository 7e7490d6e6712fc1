import type { DirectoryFile } from '../../hosts/probes/directory-files.ts';
import { linesWithEnds } from '../../ansible/value/text/lines.ts';
import type { Precondition } from '../files/precondition.ts';

/** A file of sources.list(5) in its one-line style. */
export interface SourceList extends Omit<DirectoryFile, 'sha256'> {
  readonly precondition: Precondition;
}
/** A file with the text that it is to have; undefined: it is to go. */
export interface ListChange {
  readonly list: SourceList;
  readonly after: string | undefined;
}

/** A line without its comment, and whether it is one of apt's sources: `deb` or `deb-src`, blanks between words being one each. */
interface SourceLine {
  readonly source: string;
  readonly isValid: boolean;
  readonly isEnabled: boolean;
  readonly comment: string;
}
export const readLine = (line: string): SourceLine => {
  const text = line.trim();
  const isEnabled = !text.startsWith('#');
  const rest = isEnabled ? text : text.slice(1);
  const at = rest.indexOf('#');
  const words = (at > 0 ? rest.slice(0, at) : rest).split(/\s+/).filter(Boolean);
  return {
    source: words.join(' '),
    isValid: /^deb(-src)?$/.test(words[0] ?? ''),
    isEnabled,
    comment: at > 0 ? rest.slice(at + 1).trim() : '',
  };
};
const isOf = (source: string, line: string): boolean => {
  const read = readLine(line);
  return read.isValid && read.source === source;
};

/** Enables the source wherever a list has it; undefined where none does. */
export const enableIn = (lists: readonly SourceList[], source: string): readonly ListChange[] | undefined => {
  const having = lists.filter(({ text }) => linesWithEnds(text).some(line => isOf(source, line)));
  if (having.length === 0) return undefined;
  return changed(having, line => {
    const { isEnabled, comment } = readLine(line);
    return isEnabled || !isOf(source, line) ? line : `${source}${comment === '' ? '' : ` # ${comment}`}\n`;
  });
};
export const withSource = (text: string, source: string): string => `${text}${text === '' || text.endsWith('\n') ? '' : '\n'}${source}\n`;
/** Takes the source out of all lists. One that is empty then goes. */
export const removeFrom = (lists: readonly SourceList[], source: string): readonly ListChange[] =>
  changed(lists, line => (isOf(source, line) && readLine(line).isEnabled ? '' : line)).map(({ list, after }) => ({
    list,
    after: after === '' ? undefined : after,
  }));

const changed = (lists: readonly SourceList[], edit: (line: string) => string): readonly ListChange[] =>
  lists.map(list => ({ list, after: linesWithEnds(list.text).map(edit).join('') })).filter(({ list, after }) => after !== list.text);

/** The name that Ansible gives the file of a source: for its host and path. */
export const fileNameFor = (source: string): string => {
  const [place = ''] = source
    .replace(/\[[^\]]+\]/g, '')
    .replace(/\w+:\/\//g, '')
    .split(/\s+/)
    .filter(word => !['', 'deb', 'deb-src'].includes(word));
  return place
    .replace(/^[^@]*@/, '')
    .split(/[^a-zA-Z0-9]+/)
    .filter(Boolean)
    .join('_');
};

import { stripVTControlCharacters } from 'node:util';
import { showInvisible } from '../../../model/text/invisible.ts';

export const truncate = (text: string, width: number): string =>
  text.length <= width ? text : `${text.slice(0, Math.max(1, width - 1))}…`;

/** Without control characters: they would move the cursor, and the next redraw would not erase this one. */
export const firstLine = (text: string): string =>
  showInvisible(stripVTControlCharacters(text.split(/[\r\n]/, 1)[0] ?? '').replaceAll('\t', ' '));

/** Long host names lose their domains if they stay distinct, and then their middles, because fleets are numbered at either end. */
export const fittedNames = (names: readonly string[], width: number): readonly string[] => {
  if (names.every(name => name.length <= width)) return names;
  const bare = names.map(name => (/^[\d.]+$/.test(name) ? name : name.replace(/\..*/, '')));
  const head = Math.floor(width / 3);
  return (new Set(bare).size === names.length ? bare : names).map(name =>
    name.length <= width ? name : `${name.slice(0, head)}…${name.slice(head + 1 - width)}`,
  );
};

import type { YAMLError } from 'yaml';
import { KplayError } from '../../model/errors.ts';
import { place } from '../../model/source.ts';
import { INVISIBLE, codePoint } from '../../model/text/invisible.ts';
import type { Locate } from './node.ts';

/** What people usually meant, by the line the parser stumbled over; the first that fits. */
const HINTS: readonly (readonly [RegExp, string])[] = [
  [/^\s*\t/, 'YAML does not allow tabs for indentation: use spaces'],
  [/^\s*[\u2013\u2014]\s/, 'a list item starts with a hyphen: - item'],
  [/[:-]\s+[\u2018-\u201f\u00ab\u00bb]/, 'YAML does not accept typographic quotes: use " or \''],
  [/(?:^|[:-])\s+\{\{|^\{\{/, 'a value that starts with a template needs quotes: "{{ name }}"'],
  [/[:-]\s+(["']).*\1\s*[^\s#,\]}:]/, 'the value continues after the closing quote: enclose the whole value in the other kind of quotes'],
  [/:\s+[%@`]/, 'a value that starts with %, @ or ` needs quotes'],
  [/:\s.*:(?:\s|$)/, 'a value with ": " in it needs quotes'],
];

/** What is not seen where YAML wants a blank or nothing: after an indentation or the sign of a key or item, and at the end of a line. */
const MISSED = new RegExp(`(?:^ *|[:-] *)(${INVISIBLE})|(${INVISIBLE})$`, 'gmu');
const missed = (text: string, file: string): string | undefined => {
  const found = [...text.matchAll(MISSED)].at(-1);
  if (!found) return undefined;
  const char = found[1] ?? found[2]!;
  const before = text.slice(0, found.index + found[0].length - char.length).split('\n');
  return `${place({ file, line: before.length, col: before.at(-1)!.length + 1 })} has the invisible character ${codePoint(char)}: replace it with a space, or delete it`;
};

/** An error of the parser in kplay's terms. The line before counts too: many slips are noticed one line late. */
export const syntaxError = (text: string, locate: Locate, { code, message, pos }: YAMLError): KplayError => {
  // Of a wrong indentation the parser tells where it starts; people look for what is indented.
  const blank = code === 'BAD_INDENT' ? (/^\s*(?=\S)/.exec(text.slice(pos[0]))?.[0].length ?? 0) : 0;
  const at = locate(pos[0] + blank);
  const lines = text.split(/\r?\n/);
  const nearbyLines = [lines[at.line - 1] ?? '', lines[at.line - 2] ?? ''];
  const slip = /closing ["']quote/.test(message)
    ? 'a quote is not closed'
    : (missed(lines.slice(0, at.line).join('\n'), at.file) ??
      nearbyLines.flatMap(line => HINTS.filter(([pattern]) => pattern.test(line)))[0]?.[1]);
  const hint = at.file.endsWith('.json') ? `JSON: ${jsonError(text)}` : slip;
  return new KplayError('E_YAML', message, hint === undefined ? { at } : { at, hint });
};

const jsonError = (text: string): string => {
  try {
    JSON.parse(text);
    return 'no syntax error';
  } catch (error) {
    return (error as Error).message;
  }
};

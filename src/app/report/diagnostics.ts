import type { Diagnostic } from '../../model/errors.ts';
import { place } from '../../model/source.ts';
import { showInvisible } from '../../model/text/invisible.ts';
import { painter } from './paint.ts';
import { counted } from './event-text.ts';

/** The same as in Ansible, as people and scripts look for them. */
const PREFIX = { error: 'ERROR!', warning: '[WARNING]:' } as const;

/**
 * All diagnostics of a check, each with its line of source and a caret below the column. `read` gives a file's text, or undefined if there is none to show.
 */
export const diagnosticsText = (diagnostics: readonly Diagnostic[], read: (file: string) => string | undefined, color: boolean): string => {
  const paint = painter(color);
  const texts = inReadingOrder(diagnostics).map(({ severity, message, at, hint }) => {
    const head = `${paint('strong', place(at))}: ${paint(severity === 'error' ? 'failed' : 'warning', PREFIX[severity])} ${message}`;
    const shown = sourceExcerpt(read(at.file), at.line, at.col).map(line => paint('faint', line));
    return [head, ...shown, ...(hint === undefined ? [] : [`  hint: ${hint}`]), ''].join('\n');
  });
  return [...texts, summary(diagnostics), ''].join('\n');
};

/** Errors first; then by file, in the order in which files first appear, and from top to bottom. */
const inReadingOrder = (diagnostics: readonly Diagnostic[]): readonly Diagnostic[] => {
  const files = [...new Set(diagnostics.map(({ at }) => at.file))];
  const rank = ({ severity, at }: Diagnostic): readonly number[] => [severity === 'error' ? 0 : 1, files.indexOf(at.file), at.line, at.col];
  return diagnostics.toSorted((left, right) => {
    const others = rank(right);
    return (
      rank(left)
        .map((own, index) => own - (others[index] ?? 0))
        .find(difference => difference !== 0) ?? 0
    );
  });
};

/** A line of a file with a caret below the column. Empty for a blank line, or without a text. */
export const sourceExcerpt = (text: string | undefined, line: number, col: number): string[] => {
  const source = text?.split(/\r\n|[\n\r\x85]/)[line - 1];
  const shown = showInvisible(source ?? '');
  if (shown.trim() === '') return [];
  const gutter = `${line} | `.padStart(8);
  // Tabs are kept, so that the caret is below its column however wide they are.
  const lead = showInvisible(source!.slice(0, col - 1)).replaceAll(/[^\t]/g, ' ');
  return [`${gutter}${shown}`, `${'| '.padStart(8)}${lead}^`];
};

const summary = (diagnostics: readonly Diagnostic[]): string => {
  const errors = diagnostics.filter(({ severity }) => severity === 'error').length;
  const counts = [[errors, 'error'] as const, [diagnostics.length - errors, 'warning'] as const];
  return counts
    .filter(([count]) => count > 0)
    .map(([count, thing]) => counted(count, thing))
    .join(', ');
};

import { structuredPatch } from 'diff';
import type { Change, Changes, Fields, Plain } from '../../model/module.ts';
import { pythonJson } from './python-json.ts';
import { shortName } from './outcome-lines.ts';
import type { Paint, Tone } from './paint.ts';

/** Two versions of a text, or of all other fields of a change as one JSON text. */
interface Comparison {
  readonly label: string | undefined;
  /** The path did not exist, so the "before" header has no name. */
  readonly isNew?: boolean;
  readonly before: string;
  readonly after: string;
}

/** Unified diffs of a task's changes, as `ansible-playbook --diff` prints them. Empty when nothing differs. */
export const diffText = (changes: Changes, result: Fields, action = ''): string =>
  comparisons(changes, result, shortName(action))
    .map(side => unifiedDiff(side))
    .filter(text => text !== '')
    .join('\n');

/** The same as Ansible's modules return it, for programs. */
export const diffFields = (changes: Changes, result: Fields, action: string): readonly Fields[] =>
  comparisons(changes, result, shortName(action)).map(({ label, isNew = false, before, after }) => ({
    before,
    after,
    ...(label !== undefined && { ...(!isNew && { before_header: label }), after_header: label }),
  }));

export const paintDiff = (text: string, paint: Paint): string =>
  text
    .split('\n')
    .map(line => paint(toneOfDiffLine(line), line))
    .join('\n');

/** The color of a line of a unified diff. */
export const toneOfDiffLine = (line: string): Tone => {
  if (line.startsWith('+')) return 'ok';
  if (line.startsWith('-')) return 'failed';
  return line.startsWith('@@') ? 'skipped' : 'faint';
};

/** The suffixes of Ansible's diff headers for modules that edit a file: for the content, and for the attributes if they are shown. */
const EDITS: ReadonlyMap<string, readonly [text: string, attributes?: string]> = new Map([
  ['lineinfile', [' (content)', ' (file attributes)']],
  ['blockinfile', [' (content)', ' (file attributes)']],
  ['ini_file', [' (content)']],
  ['replace', ['']],
]);

/** Modules whose diffs in Ansible show either content or attributes, and no attributes for created or removed files. */
const CONTENT_OR_ATTRIBUTES: ReadonlySet<string> = new Set(['copy', 'template', 'file']);

const comparisons = (changes: Changes, result: Fields, action: string): Comparison[] => {
  const own = [result['dest'], result['path']].find(value => typeof value === 'string');
  const shown = changes.filter(({ key }) => !WITHOUT_DIFFERENCE.has(key));
  return [...Map.groupBy(shown, ({ path }) => path ?? own)].flatMap(([label, group]) => {
    const texts = group.filter(isText);
    const fields = group.filter(change => !isText(change));
    const edit = EDITS.get(action);
    if (edit) return ofEdit(edit, label, texts, fields);
    if (CONTENT_OR_ATTRIBUTES.has(action) && !fields.some(({ key }) => key === 'sha256')) {
      const states = fields.filter(({ key }) => key === 'state');
      if (texts.length > 0)
        return texts.map(({ before, after }) => ({ label, isNew: states.length > 0, before: text(before), after: text(after) }));
      const listed = [{ key: 'path', before: label ?? null, after: label ?? null }, ...(states.length > 0 ? states : fields)];
      return [{ label: undefined, before: fieldsOf(listed, 'before'), after: fieldsOf(listed, 'after') }];
    }
    const others = fields.length === 0 ? [] : [{ label, before: fieldsOf(fields, 'before'), after: fieldsOf(fields, 'after') }];
    return [...texts.map(({ before, after }) => ({ label, before: text(before), after: text(after) })), ...others];
  });
};

/** The attributes of a file that is new are no difference. */
const ofEdit = (
  [ofText, ofAttributes]: readonly [string, string?],
  path: string | undefined,
  texts: Changes,
  fields: Changes,
): Comparison[] => {
  const label = (what: string): string | undefined => path && path + what;
  const listed = ofAttributes === undefined ? [] : fields.filter(({ before }) => before !== null);
  return [
    ...texts.map(({ before, after }) => ({ label: label(ofText), before: text(before), after: text(after) })),
    ...(listed.length === 0 ? [] : [{ label: label(ofAttributes!), before: fieldsOf(listed, 'before'), after: fieldsOf(listed, 'after') }]),
  ];
};

/** Changes that describe an action and have no before and after. */
const WITHOUT_DIFFERENCE: ReadonlySet<string> = new Set(['command', 'script', 'fetch']);
const isText = ({ key, before, after }: Change): boolean =>
  key === 'content' && [before, after].every(side => side === null || typeof side === 'string');
const text = (side: Plain): string => (typeof side === 'string' ? side : '');
const fieldsOf = (changes: Changes, side: 'before' | 'after'): string =>
  `${pythonJson(Object.fromEntries(changes.map(change => [change.key, change[side]])), 4)}\n`;

const unifiedDiff = ({ label, isNew = false, before, after }: Comparison): string => {
  const { hunks } = structuredPatch('', '', before, after, undefined, undefined, { context: 3 });
  if (hunks.length === 0) return '';
  const name = label === undefined ? '' : `: ${label}`;
  const body = hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }) => [
    `@@ -${lineRange(oldStart, oldLines)} +${lineRange(newStart, newLines)} @@`,
    ...lines,
  ]);
  return [`--- before${isNew ? '' : name}`, `+++ after${name}`, ...body, ''].join('\n');
};

/** As in GNU diff and Python's difflib: a length of 1 is left out, and an empty range starts one line earlier. */
const lineRange = (start: number, length: number): string => {
  if (length === 1) return String(start);
  return `${length === 0 ? start - 1 : start},${length}`;
};

import type { Change, Changes, Fields, Plain } from '../../model/module.ts';

/** The `diff` that Ansible's file modules return, with or without --diff, built from the changes. */
export const returnedDiff = (
  module: string,
  args: Readonly<Record<string, unknown>>,
  fields: Fields,
  changes: Changes,
): { readonly diff?: Plain } => {
  const path = fields['dest'] ?? fields['path'] ?? args['path'];
  const diff = typeof path === 'string' ? SHAPES[module]?.(path, changes) : undefined;
  return diff === undefined ? {} : { diff };
};

type Shape = (path: string, changes: Changes) => Plain | undefined;

/** The text of a file is known with --diff only. */
const isOfText = ({ key }: Change): boolean => key === 'content' || key === 'sha256';
const side = (changes: Changes, which: 'before' | 'after'): Record<string, Plain> =>
  Object.fromEntries(changes.flatMap(change => (change[which] === null || isOfText(change) ? [] : [[change.key, change[which]]])));

const ofAttributes: Shape = (path, changes) => ({
  before: { path, ...side(changes, 'before') },
  after: { path, ...side(changes, 'after') },
});

const ofContent: Shape = (path, changes) => {
  if (!changes.some(isOfText)) return ofAttributes(path, changes);
  const isNew = changes.some(({ key }) => key === 'state');
  return changes
    .filter(({ key }) => key === 'content')
    .map(({ before, after }) => ({ ...(!isNew && { before_header: path }), before: before ?? '', after_header: path, after }));
};

const ofEdit: Shape = (path, changes) => {
  const { before = '', after = '' } = changes.find(({ key }) => key === 'content') ?? {};
  const headers = (what: string) => ({ before_header: `${path} (${what})`, after_header: `${path} (${what})` });
  const attributes = changes.filter(change => !isOfText(change));
  return [
    { before, after, ...headers('content') },
    {
      ...(attributes.length > 0 && { before: side(attributes, 'before'), after: side(attributes, 'after') }),
      ...headers('file attributes'),
    },
  ];
};

/** Only if the content is known. */
const ofReplacement: Shape = (path, changes) => {
  const content = changes.find(({ key }) => key === 'content');
  return content && { before: content.before, after: content.after, before_header: path, after_header: path };
};

const SHAPES: Readonly<Record<string, Shape>> = {
  file: ofAttributes,
  copy: ofContent,
  template: ofContent,
  lineinfile: ofEdit,
  blockinfile: ofEdit,
  replace: ofReplacement,
  assemble: ofReplacement,
};

import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const ROOT = join(import.meta.dirname, '../..');
const PAGES = globSync(['*.md', '{.github,bench,demo,docs,playbooks,scripts,src,test}/**/*.md'], {
  cwd: ROOT,
  exclude: path => path.endsWith('node_modules'),
});

const proseOf = (page: string): string => readFileSync(join(ROOT, page), 'utf8').replaceAll(/^ *```[^]*?^ *```/gm, '');

/** The anchors that GitHub gives to the headings of a page. */
const anchorsOf = (page: string): readonly string[] => {
  const slugs = [...proseOf(page).matchAll(/^#+ (.*)/gm)].map(([, heading = '']) =>
    heading
      .replaceAll(/\]\([^)]*\)/g, '')
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );
  return slugs.map((slug, position) => {
    const earlier = slugs.slice(0, position).filter(other => other === slug).length;
    return earlier === 0 ? slug : `${slug}-${earlier}`;
  });
};

interface Link {
  /** Relative to the repository's root. */
  readonly path: string;
  readonly anchor: string | undefined;
}

const relativeLinksOf = (page: string): readonly Link[] => {
  const text = proseOf(page).replaceAll(/`[^`\n]*`/g, '');
  return [...text.matchAll(/\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]*))?\)/g)].map(([, path = '', anchor]) => ({
    path: path === '' ? page : join(dirname(page), path),
    anchor,
  }));
};

test('every relative link and anchor in the Markdown files resolves', () => {
  const anchors = new Map(PAGES.map(page => [page, anchorsOf(page)]));
  const resolves = ({ path, anchor }: Link): boolean =>
    anchor === undefined ? existsSync(join(ROOT, path)) : anchors.get(path)?.includes(anchor) === true;
  const links = PAGES.flatMap(page => relativeLinksOf(page).map(link => ({ page, link })));

  expect(links.length).toBeGreaterThan(100);
  expect(links.filter(({ link }) => !resolves(link)).map(({ page, link }) => `${page}: ${link.path}#${link.anchor ?? ''}`)).toEqual([]);
});

test('docs/README.md links to every page of the documentation', () => {
  const linked = new Set(['docs/README.md', ...relativeLinksOf('docs/README.md').map(({ path }) => path)]);

  expect(PAGES.filter(page => page.startsWith('docs/') && !linked.has(page))).toEqual([]);
});

import { type Case, median, netSeconds, row, times, TOOLS } from './table.ts';

const markers = (page: string, name: string): readonly [begin: number, end: number] => {
  const [opening, closing] = [`<!-- bench ${name} -->`, `<!-- /bench ${name} -->`];
  const [begin, end] = [page.indexOf(opening), page.indexOf(closing)];
  if (begin < 0 || end < begin) throw new Error(`the page lacks ${opening} and ${closing}`);
  return [begin + opening.length, end];
};

/** Replaces the text between `<!-- bench NAME -->` and `<!-- /bench NAME -->`. */
export const withSection = (page: string, name: string, text: string): string => {
  const [begin, end] = markers(page, name);
  return `${page.slice(0, begin)}\n\n${text}\n\n${page.slice(end)}`;
};

const COLUMNS = [TOOLS.kplay, TOOLS.persistent, TOOLS.ansible, TOOLS.mitogen, TOOLS.pyinfra];

/**
 * A case's row in docs/reference/performance.md; `measuredWith` is kplay's version and the date. There is no row unless both kplay and Ansible
 * ran, because times from different runs do not compare.
 */
export const summaryRow = (of: Case, measuredWith: string): string | undefined => {
  const measured = COLUMNS.map(name => of.rows.find(({ tool }) => tool === name));
  const [kplay, , ansible] = measured;
  if (!kplay || !ansible) return undefined;
  const seconds = measured.map(each => (each ? median(each.seconds).toFixed(2) : ''));
  return row([of.title, ...seconds, times(netSeconds(of, ansible) / netSeconds(of, kplay)), kplay.seconds.length, measuredWith]);
};

const titleOf = (line: string): string | undefined => line.split(' | ')[0];

/** Updates the rows of these cases in the page's table, and appends those that are new. */
export const withCases = (page: string, cases: readonly Case[], measuredWith: string): string => {
  const current = page
    .slice(...markers(page, 'playbooks'))
    .trim()
    .split('\n');
  const updated = cases.flatMap(each => summaryRow(each, measuredWith) ?? []);
  const lines = new Map([...current, ...updated].map(line => [titleOf(line), line]));
  return withSection(page, 'playbooks', [...lines.values()].join('\n'));
};

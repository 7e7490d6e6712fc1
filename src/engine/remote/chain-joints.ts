import type { Link } from './chain-links.ts';
import type { AnsweredLink, SentLink } from './chain-script.ts';

/** Links that the host is told of as one. */
export interface Joined extends SentLink {
  readonly count: number;
}

/** Joins the links in a row whose module has one script for all of them. */
export const joined = (links: readonly Link[]): readonly Joined[] =>
  rowsOf(links).flatMap(row => {
    const act = row[0]!.joint?.script(row.map(({ joint }) => joint!.part));
    if (act === undefined) return row.map(link => ({ confirmations: link.confirmations, act: link.act, count: 1 }));
    const byTest = new Map(row.flatMap(({ confirmations }) => confirmations.map(one => [one.test, one])));
    return [{ confirmations: [...byTest.values()], act, count: row.length }];
  });

const rowsOf = (links: readonly Link[]): readonly (readonly Link[])[] => {
  const rows: Link[][] = [];
  for (const link of links) {
    const row = rows.at(-1);
    if (link.joint !== undefined && link.joint.key === row?.[0]!.joint?.key) row.push(link);
    else rows.push([link]);
  }
  return rows;
};

const NOTHING = Buffer.alloc(0);

/** An answer for each link; those that were joined share their time. Where they have failed, they have none: each tries by itself in its turn. */
export const parted = (sent: readonly Joined[], answered: readonly AnsweredLink[]): readonly AnsweredLink[] =>
  answered.flatMap((answer, at) => {
    const { count } = sent[at]!;
    const { rc, startedAt, endedAt } = answer.output;
    if (count === 1) return [answer];
    if (rc !== 0) return [];
    const after = (done: number): Date => new Date(startedAt.getTime() + ((endedAt.getTime() - startedAt.getTime()) * done) / count);
    return Array.from({ length: count }, (_, done) => ({
      said: [],
      output: { rc, stdout: NOTHING, stderr: NOTHING, startedAt: after(done), endedAt: after(done + 1) },
    }));
  });

import type { Event } from '../../../model/event.ts';
import { fileName } from '../event-text.ts';
import type { Report, Write } from '../report.ts';

export interface RetryOptions {
  /** Beside the playbook, unless it is set. */
  readonly folder?: string;
  readonly writeFile: (path: string, text: string) => void;
}

/** Writes the hosts that failed where `--limit @FILE` finds them (ansible.executor.playbook_executor). */
export const retryReport = (write: Write, { folder, writeFile }: RetryOptions): Report => {
  /** Of each play. */
  let playbooks: readonly string[] = [];
  let playbook: string | undefined;
  const handle = (event: Event): void => {
    if (event.type === 'run-start') playbooks = event.playbooks.flatMap((file, at) => Array<string>(event.plays[at] ?? 0).fill(file));
    if (event.type === 'play-start') playbook = playbooks[event.play - 1];
    if (event.type !== 'recap') return;
    const hosts = Object.entries(event.hosts).flatMap(([host, { failed, unreachable }]) => (failed + unreachable > 0 ? [host] : []));
    if (hosts.length === 0 || playbook === undefined) return;
    const name = `${fileName(playbook).replace(/(?<=.)\.[^.]*$/, '')}.retry`;
    const path = `${folder ?? playbook.slice(0, playbook.lastIndexOf('/'))}/${name}`;
    writeFile(
      path,
      hosts
        .toSorted()
        .map(host => `${host}\n`)
        .join(''),
    );
    write(`\tto retry, use: --limit @${path}\n\n`);
  };
  return { handle, close: () => Promise.resolve() };
};

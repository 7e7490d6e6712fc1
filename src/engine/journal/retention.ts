import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** `2026-11-21T03-00-00Z-<run>`, so that names sort by time. */
const NAME = /^(\d{4}-\d\d-\d\dT)(\d\d)-(\d\d)-(\d\dZ)-[0-9a-f]+\.(?:ndjson|log|html)$/;
export const isLogName = (name: string): boolean => NAME.test(name) && name.endsWith('.ndjson');
export const logName = (time: string, run: string): string => `${time.replace(/\.\d+/, '').replaceAll(':', '-')}-${run}`;
const startTimeOf = (run: string): number => Date.parse(`${run}.log`.replace(NAME, '$1$2:$3:$4'));

/** How long logs are kept, in milliseconds, or how many runs of them. */
export type Retention = { readonly ageMs: number } | { readonly runs: number };

/** Removes the journals or logs that exceed the retention. Other files in the directory are kept. */
export const removeOldLogs = (dir: string, keep: Retention, now: Date): void => {
  const logs = readdirSync(dir).filter(name => NAME.test(name));
  // File names do not order two runs that started in the same second.
  const writtenAt = (run: string): number => statSync(join(dir, `${run}.ndjson`), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const runs = [...new Set(logs.map(withoutExtension))].map(run => ({ run, startedAt: startTimeOf(run) }));
  const expired =
    'runs' in keep
      ? runs.toSorted((a, b) => b.startedAt - a.startedAt || writtenAt(b.run) - writtenAt(a.run)).slice(keep.runs)
      : runs.filter(({ startedAt }) => startedAt < now.getTime() - keep.ageMs);
  const old = new Set(expired.map(({ run }) => run));
  for (const name of logs) if (old.has(withoutExtension(name))) rmSync(join(dir, name), { force: true });
};
const withoutExtension = (name: string): string => name.replace(/\.\w+$/, '');

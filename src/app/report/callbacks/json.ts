import type { Counts, Event, Outcome, TaskInfo } from '../../../model/event.ts';
import type { Fields } from '../../../model/module.ts';
import type { Source } from '../../../model/source.ts';
import { warningText } from '../event-text.ts';
import { taskTitle } from '../failure.ts';
import { pythonJson } from '../python-json.ts';
import type { Report, Write } from '../report.ts';
import { Warnings } from '../warnings.ts';

/** A play or a task in the format of the ansible.posix.json callback. */
interface Head {
  readonly name: string;
  readonly id: string;
  readonly path: string;
  readonly duration: { readonly start: string; end?: string };
}
interface TaskEntry {
  readonly task: Head;
  readonly hosts: Record<string, Fields>;
}
interface PlayEntry {
  readonly play: Head;
  readonly tasks: TaskEntry[];
}

/** The callback ansible.posix.json: the run as one JSON text, at its end. */
export const callbackJsonReport = (write: Write, warn: Write): Report => {
  const warnings = new Warnings(warn, { color: false });
  const plays: PlayEntry[] = [];
  const tasks = new Map<number, TaskEntry>();
  const finish = ({ task, host, result, status }: Outcome, time: string): void => {
    const entry = tasks.get(task.id);
    if (!entry) return;
    const failed = ['failed', 'ignored', 'rescued'].includes(status) && { failed: true };
    const shown = Object.fromEntries(Object.entries(result).filter(([name]) => !/^(_ansible_.*|failed|skipped)$/.test(name)));
    entry.hosts[host] = { ...shown, ...failed, ...(status === 'skipped' && { skipped: true }), action: task.action };
    entry.task.duration.end = time;
    plays.at(-1)!.play.duration.end = time;
  };
  const handle = (event: Event): void => {
    const { time } = event;
    if (event.type === 'play-start') plays.push({ play: headOf(event.name, event.play, event.at, time), tasks: [] });
    if (event.type === 'task-start') {
      const entry = { task: headOf(taskTitle(event.task), event.task.id, event.task.at, time), hosts: {} };
      tasks.set(event.task.id, entry);
      plays.at(-1)?.tasks.push(entry);
    }
    if (event.type === 'outcome') finish(event.outcome, time);
    if (event.type === 'warning') warnings.print(warningText(event));
    if (event.type !== 'recap') return;
    const stats = Object.fromEntries(Object.entries(event.hosts).map(([host, counts]) => [host, statsOf(counts)]));
    const whole = { plays, stats, custom_stats: {}, global_custom_stats: {} };
    write(`${pythonJson(whole as unknown as Fields, 4)}\n`);
  };
  return { handle, close: () => Promise.resolve() };
};

const headOf = (name: string, id: TaskInfo['id'], at: Source, start: string): Head => ({
  name,
  id: String(id),
  path: `${at.file}:${at.line}`,
  duration: { start },
});
const statsOf = ({ failed, ...counts }: Counts): Fields => ({ ...counts, failures: failed });

import type { Event, TaskInfo } from '../../../model/event.ts';
import { taskTitle } from '../failure.ts';
import { shortName } from '../outcome-lines.ts';
import type { Report, Write } from '../report.ts';

/** The callback ansible.posix.timer: how long the run took. */
export const timerReport = (write: Write): Report => {
  let startedMs = 0;
  return after(event => {
    if (event.type === 'run-start') startedMs = Date.parse(event.time);
    if (event.type !== 'recap') return;
    const seconds = Math.floor((Date.parse(event.time) - startedMs) / 1000);
    const [days, hours, minutes] = [86_400, 3600, 60].map(unit => Math.floor(seconds / unit)) as [number, number, number];
    write(`Playbook run took ${days} days, ${hours % 24} hours, ${minutes % 60} minutes, ${seconds % 60} seconds\n`);
  });
};

interface Timing {
  readonly name: string;
  elapsedMs: number;
}
interface ProfileSettings {
  /** Tasks of one key are summed. */
  readonly keyOf: (task: TaskInfo) => string | number;
  readonly nameOf: (task: TaskInfo) => string;
  /** Lines of the summary at the end. */
  readonly summary: (timings: readonly Timing[]) => readonly string[];
}

/** The callback ansible.posix.profile_tasks: the time at each task, and the twenty that took longest. */
export const profileTasksReport = (write: Write, columns = 79): Report =>
  profile(write, {
    keyOf: ({ id }) => id,
    nameOf: taskTitle,
    summary: timings => timings.slice(0, 20).map(timing => timingLine(timing, columns - 9)),
  });

/** The callback ansible.posix.profile_roles: the same by role, and by module for tasks of no role. */
export const profileRolesReport = (write: Write): Report => {
  const nameOf = ({ role, action }: TaskInfo): string => role ?? shortName(action);
  return profile(write, {
    keyOf: nameOf,
    nameOf,
    summary: timings => {
      const elapsedMs = timings.reduce((sum, one) => sum + one.elapsedMs, 0);
      return [...timings.map(timing => timingLine(timing, 70)), filled('', '~'), timingLine({ name: 'total', elapsedMs }, 70)];
    },
  });
};

const profile = (write: Write, { keyOf, nameOf, summary }: ProfileSettings): Report => {
  const timings = new Map<string | number, Timing>();
  let [startedMs, lastMs] = [0, 0];
  let current: Timing | undefined;
  const mark = (time: string): void => {
    const nowMs = Date.parse(time);
    write(`${filled(`${clockText(new Date(nowMs))} (${durationText(nowMs - lastMs)})       ${durationText(nowMs - startedMs)}`, '*')}\n`);
    if (current) current.elapsedMs += nowMs - lastMs;
    lastMs = nowMs;
  };
  return after(event => {
    if (event.type === 'run-start') startedMs = lastMs = Date.parse(event.time);
    if (event.type === 'task-start') {
      mark(event.time);
      const key = keyOf(event.task);
      current = timings.get(key) ?? { name: nameOf(event.task), elapsedMs: 0 };
      timings.set(key, current);
    }
    if (event.type !== 'recap') return;
    mark(event.time);
    const slowest = [...timings.values()].toSorted((a, b) => b.elapsedMs - a.elapsedMs);
    write(`${[filled('', '='), ...summary(slowest)].join('\n')}\n`);
  });
};

const after = (handle: (event: Event) => void): Report => ({ handle, close: () => Promise.resolve() });

const timingLine = ({ name, elapsedMs }: Timing, width: number): string =>
  `${name} `.padEnd(width, '-') + ` ${(elapsedMs / 1000).toFixed(2)}s`.padStart(9, '-');
const filled = (text: string, char: string): string => {
  const lead = text === '' ? '' : `${text} `;
  return `${lead}${char.repeat(Math.max(3, 79 - lead.length))} `;
};

/** `0:01:02.345` */
const durationText = (ms: number): string => {
  const two = (value: number): string => String(Math.floor(value) % 60).padStart(2, '0');
  return `${Math.floor(ms / 3_600_000)}:${two(ms / 60_000)}:${two(ms / 1000)}.${String(ms % 1000).padStart(3, '0')}`;
};
/** `Wednesday 23 December 2026  19:24:43 +0000` */
const clockText = (time: Date): string => {
  const part = (options: Intl.DateTimeFormatOptions): string => time.toLocaleString('en-GB', options);
  const offset = -time.getTimezoneOffset();
  const zone = [Math.abs(offset) / 60, Math.abs(offset) % 60].map(value => String(Math.floor(value)).padStart(2, '0')).join('');
  const date = `${part({ weekday: 'long' })} ${part({ day: '2-digit' })} ${part({ month: 'long' })} ${time.getFullYear()}`;
  return `${date}  ${part({ hour: '2-digit', minute: '2-digit', second: '2-digit', hour12: false })} ${offset < 0 ? '-' : '+'}${zone}`;
};

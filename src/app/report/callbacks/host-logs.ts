import type { Event, Outcome, Status } from '../../../model/event.ts';
import { shortName, shownFields } from '../outcome-lines.ts';
import { pythonJson } from '../python-json.ts';
import type { Report } from '../report.ts';

const CATEGORIES: Readonly<Record<Status, string>> = {
  ok: 'OK',
  changed: 'OK',
  skipped: 'SKIPPED',
  failed: 'FAILED',
  ignored: 'FAILED',
  rescued: 'FAILED',
  unreachable: 'UNREACHABLE',
};

/** The callback community.general.log_plays: what each task returned, in a file for each host. */
export const hostLogsReport = (append: (host: string, text: string) => void): Report => {
  let playbook = '';
  const entryOf = (outcome: Outcome, time: Date): string => {
    const { task, status } = outcome;
    const isLong = ['setup', 'gather_facts'].includes(shortName(task.action));
    const data = isLong ? 'omitted' : pythonJson(shownFields(outcome, 0));
    return `${[clockText(time), playbook, task.name, task.action, CATEGORIES[status], data].join(' - ')}\n\n`;
  };
  const handle = (event: Event): void => {
    if (event.type === 'run-start') playbook = event.playbooks[0] ?? '';
    if (event.type === 'outcome') append(event.outcome.host, entryOf(event.outcome, new Date(event.time)));
  };
  return { handle, close: () => Promise.resolve() };
};

/** `Dec 23 2026 19:59:47`, in the machine's own time. */
const clockText = (time: Date): string => {
  const [, month = '', day = '', year = '', clock = ''] = time.toString().split(' ');
  return `${month} ${day} ${year} ${clock}`;
};

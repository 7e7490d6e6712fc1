import type { Event } from '../../../model/event.ts';
import { type PlainOptions, plainReport } from '../plain.ts';
import type { Report } from '../report.ts';

interface LogOptions extends Pick<PlainOptions, 'verbosity' | 'diff'> {
  readonly user: string;
  readonly pid: number;
}
interface Log {
  write(text: string): void;
  close(): void;
}

/** The lines of a run behind the time, process, user and level that Ansible's `log_path` has (ansible.utils.display). */
export const logReport = (log: Log, { user, pid, ...options }: LogOptions): Report => {
  let time = new Date(0);
  const write = (text: string, level?: string): void => {
    const lines = text.split('\n').filter(line => line.trim() !== '');
    const head = `${clockText(time)} p=${pid} u=${user} n=ansible`;
    log.write(lines.map(line => `${head} ${level ?? levelOf(line)}| ${line}\n`).join(''));
  };
  const report = plainReport(write, { ...options, color: false, warn: text => write(text, 'WARNING') });
  return {
    handle(event: Event) {
      time = new Date(event.time);
      report.handle(event);
    },
    async close() {
      await report.close();
      log.close();
    },
  };
};

const levelOf = (line: string): string => {
  if (/^(?:fatal|failed|unknown): \[/.test(line)) return 'ERROR';
  return line.startsWith('skipping: ') ? 'WARNING' : 'INFO';
};
/** `2026-12-23 19:55:38,000`, in the machine's own time. */
const clockText = (time: Date): string => {
  const local = new Date(time.getTime() - time.getTimezoneOffset() * 60_000);
  return local.toISOString().replace('T', ' ').replace('.', ',').replace('Z', '');
};

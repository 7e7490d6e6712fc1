import type { Event, ProfilingSpan, TaskInfo } from '../../model/event.ts';
import { taskTitle } from './failure.ts';
import { type Paint, painter } from './paint.ts';
import type { Report, Write } from './report.ts';
import { counted } from './event-text.ts';

interface ProfileOptions {
  readonly color: boolean;
  /** The time since the command started, and the processor time it has used. */
  readonly processUsage: () => { readonly wallMs: number; readonly processorMs: number };
}

/** Prints at the end where the time went, with the ten slowest tasks over all hosts, and on a single one. Prints nothing if nothing was run. */
export const profileReport = (write: Write, { color, processUsage }: ProfileOptions): Report => {
  const profile = new Profile();
  return {
    handle: event => profile.handle(event),
    close() {
      const { wallMs, processorMs } = processUsage();
      const lines = profile.lines(wallMs, processorMs, painter(color));
      if (lines.length > 0) write(`${lines.join('\n')}\n`);
      return Promise.resolve();
    },
  };
};

type SpanKind = ProfilingSpan['on'];
/** What a task on a host waits for. The rest of its time it is computed here, or waits for its turn. */
const WAIT_KINDS = ['connect', 'look', 'act', 'wait'] as const satisfies readonly SpanKind[];
type WaitTimes = Record<(typeof WAIT_KINDS)[number], number>;

/** One task on one host. */
interface TaskRun {
  readonly task: TaskInfo;
  readonly host: string;
  readonly startedMs: number;
  endedMs: number;
  readonly waitedMs: WaitTimes;
}
/** One line of a table. */
interface Row {
  readonly title: string;
  readonly wallMs: number;
  readonly waitedMs: WaitTimes;
  readonly restMs: number;
}

class Profile {
  #durationMs: number | undefined;
  readonly #taskStartsMs = new Map<number, number>();
  readonly #turns: TaskRun[] = [];
  /** The latest of each host. It also gets what is waited for after its outcome, such as the host's health at a guard's end. */
  readonly #current = new Map<string, TaskRun>();
  readonly #times: Record<SpanKind, number> = { connect: 0, look: 0, act: 0, wait: 0, ahead: 0 };
  #aheadMs = 0;

  handle(event: Event): void {
    const atMs = Date.parse(event.time);
    switch (event.type) {
      case 'task-start':
        this.#taskStartsMs.set(event.task.id, atMs);
        return;
      case 'host-start':
        return this.#begin({ task: event.task, host: event.host, startedMs: atMs, endedMs: atMs, waitedMs: noWaits() });
      case 'spent':
        return this.#spend(event, atMs);
      case 'outcome': {
        const turn = this.#current.get(event.outcome.host);
        if (turn?.task.id === event.outcome.task.id) turn.endedMs = atMs;
        return;
      }
      case 'run-end':
        this.#durationMs = event.durationMs;
    }
  }

  #begin(turn: TaskRun): void {
    this.#turns.push(turn);
    this.#current.set(turn.host, turn);
  }

  #spend({ host, on, joined, durationMs }: Extract<Event, { type: 'spent' }>, atMs: number): void {
    if (joined !== true) this.#times[on] += 1;
    if (on === 'ahead') {
      this.#aheadMs += durationMs;
      return;
    }
    const turn = this.#current.get(host);
    if (!turn) return;
    turn.waitedMs[on] += durationMs;
    turn.endedMs = atMs;
  }

  lines(wallMs: number, processorMs: number, paint: Paint): string[] {
    if (this.#durationMs === undefined) return [];
    const { connect, look, act, ahead } = this.#times;
    const all = rowOf('all tasks', this.#durationMs, this.#turns);
    return [
      paint('strong', 'PROFILE, in seconds'),
      `${seconds(wallMs)} total, ${seconds(wallMs - this.#durationMs)} for startup and shutdown; ${seconds(processorMs)} of controller CPU time`,
      `${counted(connect, 'connection')}; ${counted(look + act + ahead, 'request')}, ${ahead} of them look-ahead (${seconds(this.#aheadMs)})`,
      ...table('Slowest tasks (summed over hosts, except wall)', [all, ...slowest(this.#byTask())], paint),
      ...table('Slowest on one host', slowest(this.#byHost()), paint),
      '',
    ];
  }

  #byTask(): readonly Row[] {
    return [...Map.groupBy(this.#turns, ({ task }) => task.id)].map(([id, turns]) => {
      const { task, startedMs } = turns[0]!;
      const endedMs = turns.reduce((last, turn) => Math.max(last, turn.endedMs), 0);
      return rowOf(
        `${taskTitle(task)} (${counted(turns.length, 'host')}${task.foreign ? ', third-party module' : ''})`,
        endedMs - (this.#taskStartsMs.get(id) ?? startedMs),
        turns,
      );
    });
  }
  #byHost(): readonly Row[] {
    return this.#turns.map(turn => rowOf(`${taskTitle(turn.task)} [${turn.host}]`, turn.endedMs - turn.startedMs, [turn]));
  }
}

const noWaits = (): WaitTimes => ({ connect: 0, look: 0, act: 0, wait: 0 });
const rowOf = (title: string, wallMs: number, turns: readonly TaskRun[]): Row => {
  const waitedMs = noWaits();
  let busyMs = 0;
  for (const turn of turns) {
    busyMs += turn.endedMs - turn.startedMs;
    for (const on of WAIT_KINDS) waitedMs[on] += turn.waitedMs[on];
  }
  // The events' times are whole milliseconds.
  const restMs = Math.max(0, busyMs - WAIT_KINDS.reduce((sum, on) => sum + waitedMs[on], 0));
  return { title, wallMs, waitedMs, restMs };
};

const slowest = (rows: readonly Row[]): readonly Row[] => rows.toSorted((a, b) => b.wallMs - a.wallMs).slice(0, 10);

const table = (title: string, rows: readonly Row[], paint: Paint): string[] => [
  '',
  paint('strong', title),
  paint('faint', ['wall', ...WAIT_KINDS, 'rest'].map(name => name.padStart(WIDTH)).join('')),
  ...rows.map(
    ({ title, wallMs, waitedMs, restMs }) =>
      `${[wallMs, ...WAIT_KINDS.map(on => waitedMs[on]), restMs].map(ms => seconds(ms).padStart(WIDTH)).join('')}  ${title}`,
  ),
];
const WIDTH = 9;
const seconds = (ms: number): string => (ms / 1000).toFixed(2);

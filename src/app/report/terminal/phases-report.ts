import type { Event } from '../../../model/event.ts';
import { EXIT } from '../../exit-codes.ts';
import { warningText } from '../event-text.ts';
import { painter, terminalWriter } from '../paint.ts';
import type { Report, Write } from '../report.ts';
import { type WarningOptions, Warnings } from '../warnings.ts';
import { Phase } from './phase.ts';
import { PhaseList } from './phase-list.ts';
import { PhaseLog } from './phase-log.ts';
import { type RunResult, RunSummary } from './run-summary.ts';
import { REFRESH_MS, Screen, type Terminal } from './screen.ts';

export interface PhasesOptions extends WarningOptions {
  readonly diff: boolean;
  /** The values of `-i` for the commands that the summary suggests. */
  readonly inventory: readonly string[];
  /** Where warnings go; by default to the terminal. */
  readonly warn?: Write;
  /** Milliseconds since the epoch. */
  readonly now?: () => number;
}

/** Runbooks have plays for optional groups, and Ansible warns of each group that the inventory lacks. */
const UNMATCHED_PATTERN = 'Could not match supplied host pattern';

/**
 * The terminal view of kplay's own runbooks: a list of phases at the bottom of the screen, with changes, messages, warnings and failures
 * above it, and a summary at the end.
 */
export class PhasesReport implements Report {
  readonly #terminal: Terminal;
  readonly #options: PhasesOptions;
  readonly #now: () => number;
  readonly #write: Write;
  readonly #warnings: Warnings;
  readonly #timer: NodeJS.Timeout;
  readonly #screen = new Screen({ show: () => this.#run?.list.show(), hide: () => this.#run?.list.hide() });
  readonly #phases: Phase[] = [];
  /** Printed unless the play turns out to have no hosts. */
  #patternWarnings: string[] = [];
  #run: { readonly list: PhaseList; readonly summary: RunSummary; readonly check: boolean } | undefined;
  #current: { readonly phase: Phase; readonly log: PhaseLog } | undefined;
  #result: RunResult | undefined;

  constructor(terminal: Terminal, options: PhasesOptions) {
    this.#terminal = terminal;
    this.#options = options;
    this.#now = options.now ?? Date.now;
    this.#write = terminalWriter(terminal, options.color);
    const { warn = this.#write } = options;
    this.#warnings = new Warnings(text => this.#screen.print(() => warn(text)), options);
    this.#timer = setInterval(() => this.#refresh(), REFRESH_MS).unref();
  }

  handle(event: Event): void {
    if (event.type === 'run-start') this.#startRun(event);
    else if (event.type === 'play-start') this.#startPhase(event);
    else if (event.type === 'no-hosts') this.#patternWarnings = [];
    else if (event.type === 'warning') this.#warn(event);
    else if (event.type === 'outcome') this.#warnings.printFromResult(event.outcome.result);
    else if (event.type === 'run-end') this.#result = resultOf(event.exitCode);
    this.#current?.phase.handle(event);
    this.#current?.log.handle(event);
    this.#run?.summary.handle(event);
  }

  failed(): void {
    this.#result = 'failed';
  }

  readonly aside = <T>(ask: () => Promise<T>): Promise<T> => {
    this.#current?.log.flush();
    return this.#screen.aside(ask);
  };

  async close(): Promise<void> {
    clearInterval(this.#timer);
    const result = this.#result ?? 'failed';
    // A host that failed in an earlier phase fails the run, but not the last phase.
    const isExplained = result === 'failed' && this.#phases.some(({ ended }) => ended?.result === 'failed');
    this.#endPhase(this.#now(), result === 'completed' || isExplained ? undefined : result);
    await this.#screen.aside(async () => {
      if (!this.#run) return;
      const { list, summary } = this.#run;
      this.#run = undefined;
      const { columns = 80 } = this.#terminal;
      const lines = summary.lines(this.#phases, result, this.#now(), columns, painter(this.#options.color));
      const phases = await list.finish();
      // The list is already escaped, and truncating a line may have changed its color codes.
      if (phases.trim() !== '') this.#terminal.write(`${phases}\n\n`);
      this.#write(`${lines.join('\n')}\n`);
    });
  }

  #startRun(event: Extract<Event, { type: 'run-start' }>): void {
    const { color, inventory } = this.#options;
    const plays = event.plays.reduce((sum, count) => sum + count, 0);
    const list = new PhaseList(plays, this.#terminal, color, this.#now);
    this.#run = { list, summary: new RunSummary(event, inventory), check: event.check };
  }

  #startPhase(event: Extract<Event, { type: 'play-start' }>): void {
    this.#endPhase(Date.parse(event.time));
    for (const message of this.#patternWarnings.splice(0)) this.#warnings.print(message);
    const phase = new Phase(event);
    const print: Write = text => this.#screen.print(() => this.#write(text));
    const log = new PhaseLog(phase, this.#terminal, print, { ...this.#options, check: this.#run?.check ?? false });
    this.#current = { phase, log };
    this.#phases.push(phase);
    this.#run?.list.start(phase);
    // Shows the list if this is the first phase.
    if (this.#phases.length === 1) this.#screen.print(() => undefined);
  }

  #endPhase(atMs: number, forced?: Exclude<RunResult, 'completed'>): void {
    if (!this.#current) return;
    const { phase, log } = this.#current;
    this.#current = undefined;
    log.flush();
    phase.end(atMs, forced);
    this.#run?.list.end(phase);
  }

  #warn(event: Extract<Event, { type: 'warning' }>): void {
    if (event.message.startsWith(UNMATCHED_PATTERN)) return void this.#patternWarnings.push(event.message);
    // The warning may be that of Ctrl-C, and after a second Ctrl-C nothing more is printed.
    this.#current?.log.flush();
    this.#warnings.print(warningText(event), event.at !== undefined);
  }

  #refresh(): void {
    this.#current?.log.flush(this.#now());
    this.#run?.list.redraw();
  }
}

const resultOf = (exitCode: number): RunResult => {
  if (exitCode === 0) return 'completed';
  return exitCode === EXIT.interrupted ? 'interrupted' : 'failed';
};

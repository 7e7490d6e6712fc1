import { Listr, ListrLogger, ProcessOutput } from 'listr2';
import type { Event } from '../../../model/event.ts';
import { NotableLines } from './notable-lines.ts';
import { HostTable } from './host-table.ts';
import { forTerminal, painter, terminalWriter } from '../paint.ts';
import type { PlainOptions } from '../plain.ts';
import type { Report } from '../report.ts';

/** A terminal. */
type Screen = NodeJS.WriteStream;

interface LiveOptions extends PlainOptions {
  /** Milliseconds since the epoch. */
  readonly now?: () => number;
}

/** Nobody reads more rows, however tall the terminal is. */
const MAX_ROWS = 40;
/** The columns that listr2 keeps for its pointer and at the right. */
const LISTR_MARGIN = 4;
/** Often enough to look alive, and cheap enough. */
const REFRESH_MS = 500;

/**
 * Each play as a table of its hosts that is redrawn in place, at the bottom of the screen. Above it stay plain lines for what people should read: what
 * changed, failures, differences, debug messages, a line for each play that is over, and the recap.
 */
export const hostTableReport = (screen: Screen, options: LiveOptions): Report => {
  const write = terminalWriter(screen, options.color);
  const { warn = write, color, now = Date.now } = options;
  let play: HostTable | undefined;
  let drawing: Drawing | undefined;
  // What is printed and who asks take turns with what is drawn.
  let turn: Promise<unknown> = Promise.resolve();
  const aside = <T>(work: () => T | Promise<T>): Promise<T> => {
    const done = turn.then(async () => {
      await drawing?.clear();
      drawing = undefined;
      try {
        return await work();
      } finally {
        const shown = play;
        if (shown) drawing = new Drawing(() => forTerminal(textOf(shown, screen, now()), color), screen, color);
      }
    });
    turn = done.catch(() => undefined);
    return done;
  };
  let unprinted: (() => void)[] = [];
  const printAll = (): void => {
    for (const print of unprinted.splice(0)) print();
  };
  const print = (work: () => void): void => {
    unprinted.push(work);
    if (unprinted.length === 1) void aside(printAll);
  };
  const lines = new NotableLines(text => print(() => write(text)), { ...options, warn: text => print(() => warn(text)) });
  const timer = setInterval(() => lines.release(now()), REFRESH_MS).unref();
  const finish = (): void => {
    if (!play) return;
    lines.endPlay();
    const { line, failed } = play.summary(now(), screen.columns - '✔ '.length);
    play = undefined;
    const paint = painter(color);
    print(() => write(`${failed ? paint('failed', '✖') : paint('ok', '✔')} ${line}\n`));
  };
  const handle = (event: Event): void => {
    if (event.type === 'play-start') {
      finish();
      play = new HostTable(event, painter(color));
      print(() => undefined);
    } else if (['no-hosts', 'playbook-end', 'recap', 'run-end'].includes(event.type)) finish();
    play?.handle(event);
    // A warning may be that of Ctrl-C, and after a second one nothing is printed any more.
    if (event.type === 'warning' || event.type === 'unknown-outcome') lines.release();
    lines.handle(event);
  };
  const close = async (): Promise<void> => {
    clearInterval(timer);
    finish();
    await aside(() => undefined);
  };
  const ask = <T>(question: () => Promise<T>): Promise<T> => {
    lines.release();
    return aside(question);
  };
  return { handle, close, aside: ask };
};

const textOf = (play: HostTable, { rows = 24, columns = 80 }: Screen, nowMs: number): string =>
  play.lines({ rows: Math.min(MAX_ROWS, rows - 2), columns: columns - LISTR_MARGIN }, nowMs).join('\n');

/** A text that is redrawn in place until it is cleared. */
class Drawing {
  readonly #over = Promise.withResolvers<void>();
  readonly #drawn: Promise<unknown>;

  constructor(text: () => string, screen: Screen, color: boolean) {
    const redraw = async (_context: unknown, view: { title: string }): Promise<void> => {
      const timer = setInterval(() => (view.title = text()), REFRESH_MS);
      await this.#over.promise;
      clearInterval(timer);
    };
    const logger = new ListrLogger({ useIcons: true, processOutput: new ProcessOutput(screen) });
    this.#drawn = new Listr([{ title: text(), task: redraw }], {
      // The run itself handles Ctrl-C, and stops in order.
      registerSignalListeners: false,
      forceTTY: true,
      rendererOptions: { lazy: true, clearOutput: true, formatOutput: 'truncate', logger, ...(color ? {} : { color: UNCOLORED }) },
    }).run();
  }

  async clear(): Promise<void> {
    this.#over.resolve();
    await this.#drawn;
  }
}

const UNCOLORED = Object.fromEntries(
  ['PENDING', 'COMPLETED', 'FAILED', 'WAITING'].map(state => [state, (text?: string): string => text ?? '']),
);

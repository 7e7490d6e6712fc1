import { Listr, ListrLogger, ProcessOutput } from 'listr2';
import type { Event } from '../../../model/event.ts';
import { NotableLines } from './notable-lines.ts';
import { HostTable } from './host-table.ts';
import { forTerminal, painter, terminalWriter } from '../paint.ts';
import type { PlainOptions } from '../plain.ts';
import type { Report } from '../report.ts';
import { liveSize, REFRESH_MS, Screen, type Terminal } from './screen.ts';

interface LiveOptions extends PlainOptions {
  /** Milliseconds since the epoch. */
  readonly now?: () => number;
}

/**
 * The terminal view of users' playbooks: a table of the play's hosts that is redrawn at the bottom of the screen. Changes, failures, diffs,
 * debug messages, a line for each finished play and the recap stay above it, in Ansible's format.
 */
export const hostTableReport = (terminal: Terminal, options: LiveOptions): Report => {
  const write = terminalWriter(terminal, options.color);
  const { warn = write, color, now = Date.now } = options;
  let play: HostTable | undefined;
  let drawing: Drawing | undefined;
  const screen = new Screen({
    show: () => {
      const shown = play;
      if (shown) drawing = new Drawing(() => forTerminal(shown.lines(liveSize(terminal), now()).join('\n'), color), terminal, color);
    },
    hide: async () => {
      await drawing?.clear();
      drawing = undefined;
    },
  });
  const print = (work: () => void): void => screen.print(work);
  const lines = new NotableLines(text => print(() => write(text)), { ...options, warn: text => print(() => warn(text)) });
  const timer = setInterval(() => lines.release(now()), REFRESH_MS).unref();
  const finish = (): void => {
    if (!play) return;
    lines.endPlay();
    const { line, failed } = play.summary(now(), terminal.columns - '✔ '.length);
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
    await screen.aside(() => undefined);
  };
  const ask = <T>(question: () => Promise<T>): Promise<T> => {
    lines.release();
    return screen.aside(question);
  };
  return { handle, close, aside: ask };
};

/** A text that is redrawn in place until it is cleared. */
class Drawing {
  readonly #over = Promise.withResolvers<void>();
  readonly #drawn: Promise<unknown>;

  constructor(text: () => string, terminal: Terminal, color: boolean) {
    const redraw = async (_context: unknown, view: { title: string }): Promise<void> => {
      const timer = setInterval(() => (view.title = text()), REFRESH_MS);
      await this.#over.promise;
      clearInterval(timer);
    };
    const logger = new ListrLogger({ useIcons: true, processOutput: new ProcessOutput(terminal) });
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

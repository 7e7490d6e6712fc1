import { DefaultRenderer, Listr, type ListrDefaultRendererTask, ListrEventManager, ListrLogger, ProcessOutput } from 'listr2';
import { forTerminal, type Paint, painter, type Tone } from '../paint.ts';
import type { Phase } from './phase.ts';
import { hostRows, phaseTitle } from './phase-text.ts';
import { type LiveArea, liveSize, type Terminal } from './screen.ts';

/** More host rows than this are hard to follow. */
const MAX_HOST_ROWS = 12;
/** The columns by which listr2 indents a task's output. */
const OUTPUT_INDENT = 2;
/** listr2 draws no line for this title. With an empty title it would treat the task's output as unrelated to the list. */
const BLANK = ' ';

/** The part of a running listr2 task that shows a phase. */
interface TaskView {
  title: string;
  output: string;
  skip(): void;
}

/** One listr2 task. Its title is blank until its play starts; a play without hosts never does. */
interface Entry {
  readonly ended: PromiseWithResolvers<void>;
  view?: TaskView;
  phase?: Phase;
}

/** Leaves an empty line between the list and the output above it. */
class SpacedRenderer extends DefaultRenderer {
  override create(): string {
    return `\n${super.create()}`;
  }
}

/**
 * A listr2 task list with one task for each play. The list runs silently and this class drives listr2's renderer, so that the list can
 * give way to other output and be limited to the terminal's height.
 */
export class PhaseList implements LiveArea {
  readonly #terminal: Terminal;
  readonly #color: boolean;
  readonly #paint: Paint;
  readonly #now: () => number;
  readonly #entries: readonly Entry[];
  readonly #tasks: readonly ListrDefaultRendererTask[];
  /** The tasks that fit the terminal. The renderer reads this array. */
  readonly #visible: ListrDefaultRendererTask[];
  readonly #renderer: DefaultRenderer;
  readonly #finished: Promise<unknown>;
  #isShown = false;

  constructor(plays: number, terminal: Terminal, color: boolean, now: () => number) {
    this.#terminal = terminal;
    this.#color = color;
    this.#paint = painter(color);
    this.#now = now;
    this.#entries = Array.from({ length: plays }, () => ({ ended: Promise.withResolvers<void>() }));
    const list = new Listr(
      this.#entries.map(entry => ({ title: BLANK, task: (_context: unknown, view: TaskView) => this.#follow(entry, view) })),
      // The run itself handles Ctrl-C, and stops in order.
      { renderer: 'silent', fallbackRenderer: 'silent', concurrent: true, exitOnError: false, registerSignalListeners: false },
    );
    this.#tasks = list.tasks as unknown as ListrDefaultRendererTask[];
    this.#visible = [...this.#tasks];
    // Not the list's own events: one redraw per refresh is enough, and it must come after the tasks were fitted to the terminal.
    this.#renderer = new SpacedRenderer(this.#visible, rendererOptions(terminal, this.#paint), new ListrEventManager());
    this.#finished = list.run();
  }

  start(phase: Phase): void {
    const entry = this.#entries[phase.number - 1];
    if (entry) entry.phase = phase;
  }

  /** Call this after `phase.end`. */
  end(phase: Phase): void {
    this.#entries[phase.number - 1]?.ended.resolve();
  }

  async show(): Promise<void> {
    await this.#renderer.render();
    // The renderer subscribes to a task's output when it first sees the task.
    this.#renderer.create();
    this.#isShown = true;
    this.redraw();
  }

  hide(): void {
    if (this.#isShown) this.#renderer.end();
    this.#isShown = false;
  }

  /** If the terminal is too short, the earliest phases are left out. */
  redraw(): void {
    if (!this.#isShown) return;
    const { rows, columns } = liveSize(this.#terminal);
    const listed = this.#entries.filter(({ phase }) => phase !== undefined && phase.ended?.result !== 'empty');
    const { phase, view } = listed.at(-1) ?? {};
    let output: readonly string[] = [];
    if (phase && view && !phase.ended) {
      output = hostRows(phase, { rows: Math.min(MAX_HOST_ROWS, rows - 1), columns: columns - OUTPUT_INDENT }, this.#now(), this.#paint);
      view.title = this.#title(phase);
      view.output = forTerminal(output.join('\n'), this.#color);
    }
    const fitting = listed.slice(-Math.max(1, rows - output.length));
    this.#visible.splice(0, Infinity, ...fitting.map(entry => this.#tasks[this.#entries.indexOf(entry)]!));
    this.#renderer.update();
  }

  /** Ends all tasks, and returns the whole list as it should stay on the screen. */
  async finish(): Promise<string> {
    for (const { ended } of this.#entries) ended.resolve();
    await this.#finished;
    this.#visible.splice(0, Infinity, ...this.#tasks);
    return this.#renderer.create();
  }

  /** listr2 marks a task as failed when its function throws. */
  async #follow(entry: Entry, view: TaskView): Promise<void> {
    entry.view = view;
    await entry.ended.promise;
    const { phase } = entry;
    const result = phase?.ended?.result ?? 'empty';
    view.title = phase && result !== 'empty' ? this.#title(phase) : BLANK;
    if (result === 'failed' || result === 'interrupted') throw new Error(result);
    if (result !== 'completed') view.skip();
  }

  #title(phase: Phase): string {
    return forTerminal(phaseTitle(phase, liveSize(this.#terminal), this.#now(), this.#entries.length, this.#paint), this.#color);
  }
}

const rendererOptions = (terminal: Terminal, paint: Paint): ConstructorParameters<typeof DefaultRenderer>[1] => {
  const inTone =
    (tone: Tone) =>
    (icon = ''): string =>
      paint(tone, icon);
  return {
    lazy: true,
    clearOutput: true,
    formatOutput: 'truncate',
    showErrorMessage: false,
    logger: new ListrLogger({ useIcons: true, processOutput: new ProcessOutput(terminal) }),
    icon: { PENDING: '❯', COMPLETED: '✔', FAILED: '✖', SKIPPED_WITH_COLLAPSE: '–', OUTPUT: ' ' },
    color: { PENDING: inTone('changed'), COMPLETED: inTone('ok'), FAILED: inTone('failed'), SKIPPED_WITH_COLLAPSE: inTone('faint') },
  };
};

import { PassThrough } from 'node:stream';

// oxlint-disable-next-line no-control-regex
const TOKEN = /\u001b\[([?\d;]*)([A-Za-z])|[^]/gu;

/** A terminal that wraps long lines, scrolls, and interprets the escape sequences that listr2 uses. It throws on any other. */
export class FakeTerminal {
  readonly stream: NodeJS.WriteStream;
  /** Everything that was written. */
  raw = '';
  isCursorVisible = true;
  readonly #lines: string[][] = [[]];
  #row = 0;
  #column = 0;

  constructor(columns: number, rows: number) {
    this.stream = Object.assign(new PassThrough(), { isTTY: true, columns, rows }) as unknown as NodeJS.WriteStream;
    this.stream.write = (chunk: unknown): boolean => {
      this.raw += String(chunk);
      for (const [text, argument, command] of String(chunk).matchAll(TOKEN)) {
        if (command === undefined) this.#put(text);
        else this.#escape(argument!, command);
      }
      return true;
    };
  }

  /** The scrollback and the screen, without colors and surrounding blank lines. */
  get text(): string {
    return this.#lines
      .map(line => line.join('').trimEnd())
      .join('\n')
      .trim();
  }

  #put(character: string): void {
    if (character < ' ' && character !== '\n') throw new Error(`unexpected control character ${JSON.stringify(character)}`);
    if (character === '\n' || this.#column === this.stream.columns) {
      this.#column = 0;
      this.#lines[++this.#row] ??= [];
    }
    if (character !== '\n') this.#lines[this.#row]![this.#column++] = character;
  }

  #escape(argument: string, command: string): void {
    const count = Number(argument || 1);
    const top = Math.max(0, this.#lines.length - this.stream.rows);
    if (command === 'A') this.#row = Math.max(top, this.#row - count);
    else if (command === 'B') this.#row = Math.min(this.#lines.length - 1, this.#row + count);
    else if (command === 'G') this.#column = count - 1;
    else if (command === 'K') this.#lines[this.#row]!.splice(argument === '2' ? 0 : this.#column);
    else if (argument === '?25') this.isCursorVisible = command === 'h';
    else if (command !== 'm' && argument !== '?2026') throw new Error(`unexpected escape sequence ${argument}${command}`);
  }
}

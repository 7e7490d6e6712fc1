/** Called for each request whose output a splitter finds, in the order of the stream. */
interface FrameHandler {
  begin(id: number, pid: number): void;
  /** Called as the output grows, with its size so far. After `false` all of it is dropped. */
  accepts?(id: number, sizeBytes: number): boolean;
  end(id: number, rc: number, bytes: Buffer): void;
}

const MARK = /^([BE]) (\d+) (\d+)$/;

/** Splits one output stream of the remote shell into the bytes of each request. Bytes outside a frame (late daemons, greetings) are dropped. */
export class OutputSplitter {
  readonly #markStart: Buffer;
  readonly #handler: FrameHandler;
  /** The end of what came so far, which may be the beginning of a mark. */
  #tail: Buffer = Buffer.alloc(0);
  /** The current request's output; undefined between requests. */
  #output: { readonly id: number; chunks: Buffer[]; sizeBytes: number; isRefused: boolean } | undefined;
  constructor(nonce: string, handler: FrameHandler) {
    this.#markStart = Buffer.from(`\n${nonce} `);
    this.#handler = handler;
  }

  push(chunk: Buffer): void {
    let bytes = this.#tail.length === 0 ? chunk : Buffer.concat([this.#tail, chunk]);
    for (;;) {
      const at = bytes.indexOf(this.#markStart);
      const end = at < 0 ? -1 : bytes.indexOf('\n', at + this.#markStart.length);
      if (end < 0) {
        const safe = at < 0 ? Math.max(0, bytes.length - this.#markStart.length + 1) : at;
        this.#append(bytes.subarray(0, safe));
        // Copied, because a slice would keep the whole chunk in memory as long as the connection lasts.
        this.#tail = Buffer.from(bytes.subarray(safe));
        return;
      }
      this.#append(bytes.subarray(0, at));
      this.#readMark(bytes.toString('latin1', at + this.#markStart.length, end));
      bytes = bytes.subarray(end + 1);
    }
  }

  #append(bytes: Buffer): void {
    const output = this.#output;
    if (!output || output.isRefused) return;
    output.chunks.push(bytes);
    output.sizeBytes += bytes.length;
    output.isRefused = this.#handler.accepts?.(output.id, output.sizeBytes) === false;
    if (output.isRefused) output.chunks = [];
  }

  #readMark(line: string): void {
    const [, kind, id, value] = MARK.exec(line) ?? [];
    if (kind === 'B') {
      // It comes twice where a .bashrc has joined stderr to stdout.
      this.#output ??= { id: Number(id), chunks: [], sizeBytes: 0, isRefused: false };
      this.#handler.begin(Number(id), Number(value));
    } else if (kind === 'E') {
      const bytes = Buffer.concat(this.#output?.chunks ?? []);
      this.#output = undefined;
      this.#handler.end(Number(id), Number(value), bytes);
    }
  }
}

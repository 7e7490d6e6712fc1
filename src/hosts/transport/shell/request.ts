import { KplayError } from '../../../model/errors.ts';
import type { Input } from '../../../model/module.ts';
import type { Request, Response } from '../../../model/session.ts';

/** The abort reason of a settled request. Without one, an error with a stack would be made for each request. */
const SETTLED = 'settled';
const NOTHING = Buffer.alloc(0);

/** A request on its way through a shell: queued, sent, started (it has a process on the host), settled. */
export class PendingRequest {
  readonly id: number;
  readonly script: string;
  readonly stdin: Input;
  readonly isGzipped: boolean;
  readonly quiet: boolean;
  readonly mustBeCurrent: boolean;
  readonly timeoutMs: number | undefined;
  readonly response: Promise<Response>;
  /** Resolves with the request's process on the host, once it has started. */
  readonly pid = Promise.withResolvers<number>();
  /** Whether all of its bytes were written. */
  isSent = false;
  /** Why it is being stopped, if it is. */
  stopReason: KplayError | undefined;
  /** Whether it is being killed on the host. `killed` resolves when everything was tried for that. */
  isBeingKilled = false;
  readonly killed = Promise.withResolvers<void>();
  /** Aborted when the request is settled, which ends its timers. */
  readonly settled = new AbortController();
  readonly #settle: PromiseWithResolvers<Response>;
  readonly #streams: { out?: Buffer; err?: Buffer } = {};

  constructor(
    id: number,
    { script, stdin = NOTHING, gzipped, quiet = false, timeoutMs }: Request,
    hasGzip: boolean,
    mustBeCurrent: boolean,
  ) {
    const smaller = hasGzip ? gzipped?.() : undefined;
    this.id = id;
    this.script = script;
    this.stdin = smaller ?? stdin;
    this.isGzipped = smaller !== undefined;
    this.quiet = quiet;
    this.mustBeCurrent = mustBeCurrent;
    if (quiet) this.#streams.err = NOTHING;
    this.timeoutMs = timeoutMs;
    this.#settle = Promise.withResolvers();
    this.response = this.#settle.promise;
  }

  /**
   * Takes the output of one of the two streams, which has ended. Returns whether the response is complete. Where a .bashrc has joined the streams, both end on
   * stdout, and the second end is that of stderr.
   */
  endStream(stream: 'out' | 'err', rc: number, bytes: Buffer): boolean {
    this.#streams[stream === 'out' && this.#streams.out ? 'err' : stream] = bytes;
    const { out, err } = this.#streams;
    if (out === undefined || err === undefined) return false;
    if (this.stopReason) this.failStopped(Buffer.concat([out, err]).toString());
    else {
      this.#settle.resolve({ rc, stdout: out, stderr: err });
      this.settled.abort(SETTLED);
    }
    return true;
  }

  /** Fails with the reason it was stopped for, once nothing of it is left on the host. */
  failStopped(detail: string): void {
    const { code, message, hint, cause } = this.stopReason as KplayError;
    const error = new KplayError(code, message, { detail, cause, ...(hint !== undefined && { hint }) });
    if (this.isBeingKilled) void this.killed.promise.then(() => this.fail(error));
    else this.fail(error);
  }

  fail(error: unknown): void {
    this.#settle.reject(error);
    this.settled.abort(SETTLED);
  }
}

export const inputSize = (input: Input): number => (input instanceof Uint8Array ? input.byteLength : input.sizeBytes);

/** The chunks of an input. Throws if the source has more or fewer bytes than it announced. */
export async function* inputChunks(input: Input): AsyncGenerator<Uint8Array> {
  if (input instanceof Uint8Array) {
    if (input.byteLength > 0) yield input;
    return;
  }
  let left = input.sizeBytes;
  for await (const chunk of input.open()) {
    left -= chunk.byteLength;
    if (left < 0) break;
    yield chunk;
  }
  if (left !== 0) throw new Error(`the source ${left < 0 ? 'grew' : 'shrank'} while it was being sent`);
}

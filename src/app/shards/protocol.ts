import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import type { Clock } from '../../model/clock.ts';
import type { ErrorCode, ErrorFacts } from '../../model/errors.ts';
import type { Event, Untimed } from '../../model/event.ts';
import { parseJson, parsePlain } from '../../model/json.ts';
import type { OpenedText } from '../../ansible/vault/vault.ts';
import type { AddedSecret } from '../../model/secrets.ts';

/** `met` releases a barrier. `stop` means that another shard has ended, so there is no next barrier. */
export type ToShard =
  | { readonly type: 'assignment'; readonly assignment: object }
  | { readonly type: 'met'; readonly data: readonly object[] }
  | { readonly type: 'stop' | 'interrupt' };
export type FromShard =
  | { readonly type: 'ready' }
  | { readonly type: 'event'; readonly event: Untimed<Event> }
  | { readonly type: 'meet'; readonly data: object }
  | ({ readonly type: 'secret' } & AddedSecret)
  | { readonly type: 'decrypted'; readonly opened: OpenedText }
  | { readonly type: 'end'; readonly exitCode: number; readonly error?: SerializedError };
export interface SerializedError extends Pick<ErrorFacts, 'at' | 'detail' | 'hint'> {
  readonly code: ErrorCode;
  readonly message: string;
}

/** Escapes Unicode's line separators, which node:readline also treats as line ends. */
export const lineOf = (message: object): string =>
  `${JSON.stringify(message).replaceAll('\u2028', '\\u2028').replaceAll('\u2029', '\\u2029')}\n`;

const HEARTBEAT_MS = 10_000;
/** Rendering templates for thousands of hosts can block either side for a while. */
const MAX_MISSED_HEARTBEATS = 12;

/** Messages as lines of JSON. Both sides send empty lines as heartbeats, because a broken connection is not always reported. */
export class MessageStream<Sent extends object, Received extends object> implements Disposable {
  readonly #output: Writable;
  readonly #lines: AsyncIterable<string>;
  readonly #closed = new AbortController();
  #missedHeartbeats = 0;

  constructor(input: Readable, output: Writable, clock: Clock) {
    this.#output = output;
    const lines = createInterface({ input, signal: this.#closed.signal });
    const iterator = lines[Symbol.asyncIterator]();
    this.#lines = { [Symbol.asyncIterator]: () => iterator };
    const close = (): void => this[Symbol.dispose]();
    output.on('error', close);
    input.on('close', () => lines.close());
    lines.on('line', () => (this.#missedHeartbeats = 0));
    this.#heartbeat(clock).then(close, close);
  }

  send(message: Sent): void {
    if (this.#output.writable) this.#output.write(lineOf(message));
  }

  /** Ends when the connection closes or times out. */
  async *messages(): AsyncGenerator<Received> {
    try {
      for await (const line of this.#lines) {
        if (line === '') continue;
        const message = parseJson(line, parsePlain);
        // A truncated line means that the connection broke.
        if (message === undefined) return;
        yield message as Received;
      }
    } catch (error) {
      if (typeof (error as NodeJS.ErrnoException).code !== 'string') throw error;
    }
  }

  [Symbol.dispose](): void {
    this.#closed.abort();
  }

  async #heartbeat(clock: Clock): Promise<void> {
    while ((this.#missedHeartbeats += 1) <= MAX_MISSED_HEARTBEATS) {
      await clock.wait(HEARTBEAT_MS, this.#closed.signal);
      if (this.#output.writable) this.#output.write('\n');
    }
  }
}

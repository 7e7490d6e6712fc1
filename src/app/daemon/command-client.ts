import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import { Writable } from 'node:stream';
import type { PromptOptions } from '../../model/prompt.ts';
import { KplayError } from '../../model/errors.ts';
import { frameHeader, onMessages } from './connections/protocol.ts';
import { EXIT } from '../exit-codes.ts';
import type { Signals } from '../signals.ts';
import { type ClientEvent, COMMAND_FRAMES, type CommandEnd, type TerminalInfo } from './protocol.ts';

/** The contents of one frame. The client prints a frame only when all of it has arrived. */
const MAX_FRAME_BYTES = 1 << 16;

/**
 * The daemon's view of the kplay process that sent a command. Its signals are forwarded to the command. If it exits, the command gets
 * SIGHUP.
 */
export class CommandClient extends EventEmitter implements Signals {
  readonly #socket: Socket;
  #answer: PromiseWithResolvers<string> | undefined;
  onResize: (terminal: TerminalInfo) => void = () => undefined;
  constructor(socket: Socket) {
    super();
    this.#socket = socket;
    onMessages<ClientEvent>(socket, event => this.#onEvent(event));
    socket
      .on('end', () => socket.destroy())
      .on('close', () => {
        this.emit('SIGHUP', 'SIGHUP');
        this.#answer?.reject(new KplayError('E_INTERRUPTED', 'cannot prompt: the kplay client has disconnected'));
      });
  }

  #onEvent(event: ClientEvent): void {
    if (event.type === 'signal') this.emit(event.signal, event.signal);
    else if (event.type === 'resize') this.onResize(event.terminal);
    else if (event.type === 'answer') this.#answer?.resolve(event.answer);
    else this.#answer?.reject(new KplayError('E_USAGE', event.message));
  }

  /** Sends a frame. */
  send(kind: number, bytes: Buffer = Buffer.alloc(0), callback?: () => void): void {
    if (!this.#socket.writable) return callback?.();
    this.#socket.write(Buffer.concat([frameHeader(kind, bytes.length), bytes]), () => callback?.());
  }

  /** Asks the user on the client's terminal. */
  ask(question: string, hidden: boolean, end?: PromptOptions): Promise<string> {
    this.#answer = Promise.withResolvers();
    this.send(COMMAND_FRAMES.question, Buffer.from(JSON.stringify({ question, hidden, end })));
    return this.#answer.promise;
  }

  /** A stream that the client prints. `kind` is the frame kind of stdout or stderr. */
  outputStream(kind: number, terminal: TerminalInfo): NodeJS.WriteStream {
    const print = (bytes: Buffer, callback: () => void): void => {
      let at = 0;
      for (; at + MAX_FRAME_BYTES < bytes.length; at += MAX_FRAME_BYTES) this.send(kind, bytes.subarray(at, at + MAX_FRAME_BYTES));
      this.send(kind, bytes.subarray(at), callback);
    };
    const stream = new Writable({
      decodeStrings: true,
      write: (bytes: Buffer, _encoding, callback) => print(bytes, callback),
      // Joins buffered writes, because each frame costs both processes some work.
      writev: (chunks, callback) => print(Buffer.concat(chunks.map(({ chunk }) => chunk as Buffer)), callback),
    });
    return Object.assign(stream, terminal) as unknown as NodeJS.WriteStream;
  }

  /** Called at the second signal. The client then ends at once. */
  exit(): void {
    this.end({ code: EXIT.interrupted });
  }

  end(end: CommandEnd): void {
    this.send(COMMAND_FRAMES.end, Buffer.from(JSON.stringify(end)));
    this.#socket.end();
  }
}

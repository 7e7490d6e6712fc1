import { LIMITS, limitError } from '../../../model/limits/limits.ts';
import type { Clock } from '../../../model/clock.ts';
import { KplayError } from '../../../model/errors.ts';
import type { Request, Response } from '../../../model/session.ts';
import type { Channel } from '../../shell/channel.ts';
import { killScript } from '../../shell/kill-script.ts';
import { type ShellGreeting, requestFrame } from '../../shell/remote-shell.ts';
import { ScriptCache } from '../../shell/script-cache.ts';
import { OutputSplitter } from '../../shell/splitter.ts';
import { LinkLost } from './link-lost.ts';
import { inputChunks, inputSize, PendingRequest } from './request.ts';

/** The request that runs, and the next one: enough to hide the round trip. All the others have certainly not started. */
const MAX_IN_FLIGHT = 2;
/** How long it may take to end a request before its shell is given up. Of that, the host itself takes about 4 s. */
const KILL_TIMEOUT_MS = 20_000;
/** How long to wait for a shell's channel to close. A daemon that inherited it keeps it open. */
const EXIT_TIMEOUT_MS = 1_000;

interface ShellOptions {
  /** What messages call the host. */
  readonly host: string;
  readonly channel: Channel;
  readonly ready: ShellGreeting;
  readonly nonce: string;
  readonly clock: Clock;
  /** Runs a script in a new shell of the same user, and resolves with its output. The script is made once the shell is there. */
  readonly runInNewShell: (script: () => string) => Promise<string>;
}

/** The remote shell of one user, seen from the controller: a queue of requests that are sent ahead and answered in order. */
export class Shell {
  readonly #options: ShellOptions;
  readonly #queued: PendingRequest[] = [];
  readonly #inFlight: PendingRequest[] = [];
  readonly #scriptCache = new ScriptCache();
  readonly #lost = new AbortController();
  #nextId = 1;
  #isSending = false;
  #lostReason: string | undefined;

  constructor(options: ShellOptions) {
    this.#options = options;
    const { channel, nonce } = options;
    const begin = (id: number, pid: number): void => this.#inFlight.find(each => each.id === id)?.pid.resolve(pid);
    const accepts = (id: number, sizeBytes: number): boolean => this.#acceptsOutput(id, sizeBytes);
    const out = new OutputSplitter(nonce, { begin, accepts, end: (...end) => this.#endStream('out', ...end) });
    const err = new OutputSplitter(nonce, { begin, accepts, end: (...end) => this.#endStream('err', ...end) });
    channel.stdout.on('data', (chunk: Buffer) => out.push(chunk)).resume();
    channel.stderr.on('data', (chunk: Buffer) => err.push(chunk)).resume();
    channel.stdin.on('error', error => this.#lose(error.message));
    void channel.closed.then(reason => this.#lose(reason));
  }

  /** Whether it can take no more requests. */
  get isLost(): boolean {
    return this.#lostReason !== undefined;
  }

  get ready(): ShellGreeting {
    return this.#options.ready;
  }

  /** With `mustBeCurrent`, a stale shell runs nothing and answers with STALE_STATUS. */
  async run(request: Request, mustBeCurrent = false): Promise<Response> {
    const { host, ready } = this.#options;
    const { signal } = request;
    if (signal?.aborted) throw interrupted(host);
    if (this.#lostReason !== undefined) throw new LinkLost(host, this.#lostReason, false);
    const pending = new PendingRequest(this.#nextId++, request, ready.hasGzip, mustBeCurrent);
    const onAbort = (): void => this.#stop(pending, interrupted(host));
    signal?.addEventListener('abort', onAbort, { once: true });
    this.#queued.push(pending);
    void this.#sendQueued();
    try {
      return await pending.response;
    } finally {
      signal?.removeEventListener('abort', onAbort);
    }
  }

  /** Ends what runs on the host, fails what waits with E_INTERRUPTED, and closes the remote shell. */
  async close(): Promise<void> {
    const requests = [...this.#inFlight, ...this.#queued];
    for (const request of requests) this.#stop(request, interrupted(this.#options.host));
    await Promise.allSettled(requests.map(request => request.response));
    this.#giveUp('closed');
  }

  /** Lets the requests finish, then ends the shell. Waits for its channel, because sshd may allow no further one (MaxSessions). */
  async retire(): Promise<void> {
    const { channel, clock } = this.#options;
    await Promise.allSettled([...this.#inFlight, ...this.#queued].map(request => request.response));
    if (!this.isLost) {
      channel.stdin.end();
      await Promise.race([channel.closed, clock.wait(EXIT_TIMEOUT_MS, this.#lost.signal).catch(() => undefined)]);
    }
    this.#giveUp('closed');
  }

  /** Sends requests, whole and in order, until enough are in flight. */
  async #sendQueued(): Promise<void> {
    if (this.#isSending) return;
    this.#isSending = true;
    while (this.#lostReason === undefined && this.#inFlight.length < MAX_IN_FLIGHT) {
      const request = this.#queued.shift();
      if (request === undefined) break;
      this.#inFlight.push(request);
      if (this.#inFlight.length === 1) this.#onTurn(request);
      await this.#send(request);
    }
    this.#isSending = false;
  }

  async #send(request: PendingRequest): Promise<void> {
    const { host, nonce } = this.#options;
    const { id, script, stdin, quiet } = request;
    try {
      await this.#write(requestFrame(nonce, id, this.#scriptCache.cut(script), quiet ? 'quiet' : inputSize(stdin), request));
      for await (const chunk of inputChunks(stdin)) await this.#write(chunk);
      request.isSent = true;
    } catch (cause) {
      if (this.#lostReason !== undefined) return;
      const message = `Cannot read the data to send to ${host}: ${(cause as Error).message}.`;
      this.#stop(request, new KplayError('E_FILE', message, { cause }));
      await request.response.catch(() => undefined);
    }
  }

  /** Resolves when the stream has taken the bytes. Fails when the shell is lost, because ssh2 never calls back for writes that are pending then. */
  #write(bytes: Uint8Array): Promise<void> {
    return new Promise((resolve, reject) => {
      const lost = this.#lost.signal;
      const onLost = (): void => reject(new Error('the shell has exited'));
      if (lost.aborted) return onLost();
      lost.addEventListener('abort', onLost, { once: true });
      this.#options.channel.stdin.write(bytes, error => {
        lost.removeEventListener('abort', onLost);
        if (error) reject(error);
        else resolve();
      });
    });
  }

  /** Stops a request that prints too much. Quiet ones are kplay's own probes, which carry whole files and become no strings. */
  #acceptsOutput(id: number, sizeBytes: number): boolean {
    const request = this.#inFlight.find(each => each.id === id);
    const limit = request?.quiet ? 'transfer' : 'output';
    if (sizeBytes <= LIMITS[limit].max) return true;
    if (request) this.#stop(request, limitError('E_LIMIT', limit, `The command was killed on ${this.#options.host}: its output`));
    return false;
  }

  #endStream(stream: 'out' | 'err', id: number, rc: number, bytes: Buffer): void {
    const index = this.#inFlight.findIndex(each => each.id === id);
    if (!this.#inFlight[index]?.endStream(stream, rc, bytes)) return;
    // The index may be 1: a quiet request can be complete before the stderr of the one before it has arrived.
    this.#inFlight.splice(index, 1);
    const [next] = this.#inFlight;
    if (index === 0 && next) this.#onTurn(next);
    void this.#sendQueued();
  }

  /** Called when all requests before this one were answered. From then on its time runs. */
  #onTurn(request: PendingRequest): void {
    if (request.stopReason) void this.#kill(request);
    const { timeoutMs } = request;
    if (timeoutMs !== undefined) this.#after(timeoutMs, request, () => this.#stop(request, timedOut(this.#options.host, timeoutMs)));
  }

  /** Calls back after a while, unless the request is settled before. */
  #after(durationMs: number, request: PendingRequest, callback: () => void): void {
    this.#options.clock.wait(durationMs, request.settled.signal).then(callback, () => undefined);
  }

  /**
   * Stops a request. If it was not sent yet, it never starts. If it is the first in flight, it is killed. If it is the second, it is killed when its turn
   * comes, or ends with the shell.
   */
  #stop(request: PendingRequest, reason: KplayError): void {
    if (request.stopReason || request.settled.signal.aborted) return;
    request.stopReason = reason;
    const index = this.#queued.indexOf(request);
    if (index >= 0) {
      this.#queued.splice(index, 1);
      request.fail(reason);
    } else if (request === this.#inFlight[0]) void this.#kill(request);
  }

  async #kill(request: PendingRequest): Promise<void> {
    const { ready, runInNewShell } = this.#options;
    const lost = new Promise<void>(resolve => this.#lost.signal.addEventListener('abort', () => resolve()));
    request.isBeingKilled = true;
    this.#after(KILL_TIMEOUT_MS, request, () => this.#endKill(request, 'the command could not be killed'));
    const pid = await Promise.race([request.pid.promise, lost]);
    if (pid === undefined) return this.#endKill(request, '');
    const areAllStopped = (): boolean => this.#inFlight.length > 1 && [...this.#inFlight, ...this.#queued].every(each => each.stopReason);
    const survivors = await runInNewShell(() => killScript(ready.pid, pid, areAllStopped())).catch((error: Error) => error.message);
    // If not all input was sent, the remote shell would wait for the rest of it, however much that is.
    this.#endKill(request, survivors.trim() || (request.isSent ? '' : "the command's input was interrupted"));
  }

  /** Everything was tried to end a request. If it still blocks the shell, which `problem` tells, the shell is given up. */
  #endKill(request: PendingRequest, problem: string): void {
    request.killed.resolve();
    if (problem !== '' && this.#inFlight.includes(request)) this.#giveUp(problem);
  }

  #giveUp(reason: string): void {
    this.#lose(reason);
    this.#options.channel.close();
  }

  /** Fails all requests. Those in flight may have started. */
  #lose(reason: string): void {
    if (this.#lostReason !== undefined) return;
    this.#lostReason = reason;
    this.#lost.abort(reason);
    const { host } = this.#options;
    for (const request of this.#inFlight.splice(0)) {
      if (request.stopReason) request.failStopped(reason);
      else request.fail(new LinkLost(host, reason, true));
    }
    for (const request of this.#queued.splice(0)) request.fail(new LinkLost(host, reason, false));
  }
}

export const interrupted = (host: string): KplayError => new KplayError('E_INTERRUPTED', `The run on ${host} was stopped.`);

const timedOut = (host: string, timeoutMs: number): KplayError =>
  new KplayError('E_TIMEOUT', `The command timed out after ${timeoutMs / 1000} s on ${host} and was killed.`);

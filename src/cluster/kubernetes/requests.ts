import type { Duplex } from 'node:stream';
import { HttpClient, type HttpRequest } from '../../hosts/http/client.ts';
import { KplayError } from '../../model/errors.ts';
import { parseJson } from '../../model/json.ts';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import type { Plain } from '../../model/module.ts';
import { ApiError, failureStatus } from './api-error.ts';
import type { Manifest } from './manifest.ts';
import { CHANNELS, forwardedStream } from './forward.ts';
import type { Access } from './kubeconfig.ts';

export interface ApiRequest {
  readonly path: string;
  readonly query?: Readonly<Record<string, string>>;
  readonly method?: string;
  readonly type?: string;
  readonly body?: Plain;
  /** What the request does, as the beginning of messages. */
  readonly what: string;
  /** The caller handles a rejection itself. */
  readonly noRetry?: boolean;
}
export interface RequestLimits {
  readonly signal: AbortSignal;
  /** By the tunnel's clock: no request outlasts it by more than LAST_ANSWER_MS, and none is repeated after it. */
  readonly end: number;
}

const ANSWER_TIMEOUT_MS = 30_000;
/** How long a server may still take to respond after the deadline. */
const LAST_ANSWER_MS = 5_000;
/** As in client-go: the first attempt and ten retries. */
const MAX_TRIES = 11;
const PAUSE_MS = 1_000;
/** Each of these attempts lasts a whole response timeout. */
const MAX_TIMEOUTS = 3;
/** How long one request is retried where the caller sets no end. */
const MAX_RETRY_MS = 300_000;

/** Requests to one API server. They are retried when the server asks for it, and reads also after a broken connection. */
export class Requests implements Disposable {
  readonly tunnel: ApiTunnel;
  readonly #access: Access;
  readonly #http: HttpClient;
  readonly #end: number;

  private constructor(tunnel: ApiTunnel, access: Access, http: HttpClient, end: number) {
    this.tunnel = tunnel;
    this.#access = access;
    this.#http = http;
    this.#end = end;
  }

  static connect(tunnel: ApiTunnel, access: Access): Requests {
    const { host, port } = access.origin;
    const http = new HttpClient(access.origin, () => tunnel.connect(host, port));
    return new Requests(tunnel, access, http, Number.POSITIVE_INFINITY);
  }

  /** The same connections with other limits. */
  withLimits({ signal = this.tunnel.signal, end = this.#end }: Partial<RequestLimits>): Requests {
    return new Requests({ ...this.tunnel, signal }, this.#access, this.#http, end);
  }

  async ask(request: ApiRequest): Promise<Manifest> {
    const { clock, signal } = this.tunnel;
    const end = Math.min(this.#end, clock.tick() + MAX_RETRY_MS);
    for (let tries = 1; ; tries += 1) {
      try {
        return await this.#once(request);
      } catch (error) {
        const pauseMs = request.noRetry || signal.aborted ? undefined : pauseAfter(error, isRead(request), tries);
        if (pauseMs === undefined || clock.tick() + pauseMs > end) throw error;
        if (pauseMs === 0) continue;
        this.tunnel.waiting((error as ApiError).message);
        await clock.wait(pauseMs, signal);
      }
    }
  }

  [Symbol.dispose](): void {
    this.#http[Symbol.dispose]();
  }

  /** A stream of objects, until the server ends it or `limitMs` has passed. It is not retried. */
  async *follow(request: ApiRequest, limitMs: number): AsyncGenerator<Manifest> {
    const { what } = request;
    const { signal } = this.tunnel;
    try {
      const message = { ...(await this.#message(request)), signal: AbortSignal.any([signal, AbortSignal.timeout(limitMs)]) };
      const { status, lines } = await this.#http.follow(message);
      if (status !== 200)
        throw ApiError.refused({ what, reads: true, secret: false }, { status, body: (await Array.fromAsync(lines)).join('\n') });
      for await (const line of lines) yield JSON.parse(line) as Manifest;
    } catch (error) {
      signal.throwIfAborted();
      throw error instanceof KplayError ? error : ApiError.noAnswer(what, this.#server, true, error);
    }
  }

  /** A stream to a pod's port, until either end closes it. It is not retried. */
  async forward(request: ApiRequest): Promise<Duplex> {
    const { what } = request;
    const signal = AbortSignal.any([this.tunnel.signal, AbortSignal.timeout(ANSWER_TIMEOUT_MS)]);
    const { headers, ...message } = await this.#message(request);
    const answer = await this.#http
      .upgrade({ ...message, headers: { ...headers, accept: '*/*' }, signal }, CHANNELS)
      .catch((error: unknown) => {
        this.tunnel.signal.throwIfAborted();
        throw ApiError.noAnswer(what, this.#server, true, error);
      });
    if ('status' in answer) throw ApiError.refused({ what, reads: true, secret: false }, answer);
    return forwardedStream(answer);
  }

  get #server(): string {
    const { host, port } = this.#access.origin;
    return `https://${host}:${port}`;
  }

  async #message({ path, query = {}, method = 'GET', type = 'application/json', body }: ApiRequest): Promise<HttpRequest> {
    const { prefix, headers } = this.#access;
    const search = new URLSearchParams(Object.entries(query).filter(([, value]) => value !== '')).toString();
    const login = await headers();
    return {
      method,
      path: `${prefix}${path}${search === '' ? '' : `?${search}`}`,
      headers: { ...login, accept: 'application/json', 'user-agent': 'kplay', ...(body !== undefined && { 'content-type': type }) },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    };
  }

  async #once(request: ApiRequest): Promise<Manifest> {
    const { body, what } = request;
    const reads = isRead(request);
    const answerMs = Math.ceil(Math.min(ANSWER_TIMEOUT_MS, Math.max(LAST_ANSWER_MS, this.#end - this.tunnel.clock.tick())));
    const silent = (why: unknown): ApiError => ApiError.noAnswer(what, this.#server, reads, why);
    const message = await this.#message(request);
    const response = await this.#http
      .send({ ...message, signal: AbortSignal.any([this.tunnel.signal, AbortSignal.timeout(answerMs)]) })
      .catch((error: unknown) => {
        // E_CONNECT would mark the task's host as unreachable, but only the API server is.
        throw error instanceof KplayError && error.code !== 'E_CONNECT' ? error : silent(error);
      });
    const secret = (body as Manifest | undefined)?.['kind'] === 'Secret';
    if (response.status >= 300 || response.status < 200) throw ApiError.refused({ what, reads, secret }, response);
    const answer = parseJson(response.body);
    if (answer === undefined) throw silent('the response is not JSON');
    const failure = failureStatus(answer);
    if (failure !== undefined) throw ApiError.refused({ what, reads, secret }, { ...response, status: failure });
    return answer as Manifest;
  }
}

const isRead = ({ method = 'GET', query }: ApiRequest): boolean => method === 'GET' || query?.['dryRun'] !== undefined;

/** The delay before a retry, or undefined for no retry. A write is retried only if the server asks for it. */
const pauseAfter = (error: unknown, reads: boolean, tries: number): number | undefined => {
  if (!(error instanceof ApiError) || tries === MAX_TRIES) return undefined;
  if (error.retryAfterMs !== undefined) return error.retryAfterMs;
  const { code, name } = (error.cause ?? {}) as NodeJS.ErrnoException;
  // A stopping API server closes the connection, and a frozen one times out. Behind a load balancer, the retry reaches another.
  const isBroken = code === 'ECONNRESET' || code === 'EPIPE' || (name === 'TimeoutError' && tries < MAX_TIMEOUTS);
  if (!reads || !isBroken) return undefined;
  return tries === 1 ? 0 : PAUSE_MS;
};

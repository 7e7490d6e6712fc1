import type { Agent, IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { ConnectionOptions } from 'node:tls';
import pLimit from 'p-limit';
import type { WebSocket } from 'ws';
import { unlessAborted } from '../../model/abort.ts';

/** Where a server is, and how it and the client authenticate. */
export interface Origin {
  readonly host: string;
  readonly port: number;
  /** Set for https. */
  readonly tls?: Pick<ConnectionOptions, 'ca' | 'cert' | 'key' | 'servername' | 'rejectUnauthorized' | 'secureContext'>;
  /** Sent with every request. */
  readonly headers?: Headers;
}
/** Values by name. Each value of a list is sent as a header of its own. Non-ASCII text is sent as UTF-8. */
export type Headers = Readonly<Record<string, string | readonly string[]>>;
export interface HttpRequest {
  readonly method: string;
  /** Includes the query. */
  readonly path: string;
  readonly headers?: Headers;
  readonly body?: string;
  readonly signal?: AbortSignal;
}
export interface HttpResponse {
  readonly status: number;
  readonly body: string;
  /** When to try again, if the server says so (RFC 9110, Retry-After). */
  readonly retryAfterMs?: number;
}

/** As many streams as a browser opens to one server. */
const MAX_STREAMS = 6;

/**
 * HTTP/1.1 over streams that the caller opens, such as SSH channels. Over TLS, a stream serves one request after another until the client is disposed
 * of. Requests fail with the error of the stream, of TLS or of the parser, or with the signal's reason.
 */
export class HttpClient implements Disposable {
  readonly #origin: Origin;
  readonly #agent: Agent;
  readonly #streams = new Set<Duplex>();
  // The agent has a limit as well, but does not count streams that are still being opened.
  readonly #limit = pLimit(MAX_STREAMS);
  #isDisposed = false;

  constructor(origin: Origin, open: () => Promise<Duplex>) {
    this.#origin = origin;
    // Not imported, because that would evaluate everything that node:http exports, such as fetch: a fourteenth of kplay's start-up time.
    const { Agent: HttpAgent } = process.getBuiltinModule('node:http');
    // Only sockets can be kept alive. TLS makes a socket of any stream.
    this.#agent = new HttpAgent({ keepAlive: origin.tls !== undefined });
    this.#agent.createConnection = (_options, callback) => {
      this.#connect(open).then(
        stream => callback?.(null, stream),
        (error: Error) => callback?.(error, undefined as never),
      );
      return undefined;
    };
  }

  /** Node aborts a request only once it has its stream, so the signal is heeded here as well: also while the request waits for its turn. */
  async send(request: HttpRequest): Promise<HttpResponse> {
    const { signal } = request;
    signal?.throwIfAborted();
    return unlessAborted(
      this.#limit(() => unlessAborted(this.#send(request), signal)),
      signal,
    );
  }

  /** The answer while it comes, for as long as the server goes on with it. It has a stream of its own. */
  async follow(request: HttpRequest): Promise<{ readonly status: number; readonly lines: AsyncIterable<string> }> {
    const response = await unlessAborted(this.#ask(request), request.signal);
    return { status: response.statusCode ?? 0, lines: linesOf(response, request.signal) };
  }

  /** The response with its headers, before its body is read. After CONNECT, its socket is the tunnel. */
  async open(request: HttpRequest): Promise<IncomingMessage> {
    return unlessAborted(this.#ask(request), request.signal);
  }

  /** A WebSocket on a stream of its own, paused; or the answer of a server that refuses it. */
  async upgrade({ path, headers, signal }: HttpRequest, protocol: string): Promise<WebSocket | HttpResponse> {
    const { host, port, headers: originHeaders } = this.#origin;
    const { WebSocket } = await import('ws');
    // The agent's streams have TLS already.
    const url = `ws://${host.includes(':') ? `[${host}]` : host}:${port}${path}`;
    const socket = new WebSocket(url, protocol, { agent: this.#agent, headers: encodeHeaders({ ...originHeaders, ...headers }) });
    const { promise, resolve, reject } = Promise.withResolvers<WebSocket | IncomingMessage>();
    socket.on('error', reject).on('unexpected-response', (_request, response) => resolve(response));
    socket.on('open', () => {
      socket.pause();
      resolve(socket);
    });
    const answer = await unlessAborted(promise, signal);
    if (answer instanceof WebSocket) return answer;
    const body = await unlessAborted(answer.toArray(), signal).finally(() => socket.terminate());
    return { status: answer.statusCode ?? 0, body: body.join('') };
  }

  async #send(request: HttpRequest): Promise<HttpResponse> {
    const { signal } = request;
    try {
      const response = await this.#ask(request);
      const chunks: Buffer[] = [];
      for await (const chunk of response) chunks.push(chunk as Buffer);
      const retryAfterMs = parseRetryAfter(response.headers);
      const text = Buffer.concat(chunks).toString();
      return { status: response.statusCode ?? 0, body: text, ...(retryAfterMs !== undefined && { retryAfterMs }) };
    } catch (error) {
      // An aborted request fails with an AbortError, which hides the reason.
      signal?.throwIfAborted();
      throw error;
    }
  }

  async #ask({ method, path, headers, body, signal }: HttpRequest): Promise<IncomingMessage> {
    signal?.throwIfAborted();
    const { host, port, headers: originHeaders } = this.#origin;
    const { promise, resolve, reject } = Promise.withResolvers<IncomingMessage>();
    const { request } = process.getBuiltinModule('node:http');
    // As bytes, because Node would write a string together with the headers, in the string's encoding.
    const bytes = body === undefined ? undefined : Buffer.from(body);
    // Node sends no length with a DELETE, so the server would take its body for the next request.
    const allHeaders = { ...encodeHeaders({ ...originHeaders, ...headers }), ...(bytes && { 'content-length': bytes.length }) };
    const options = { host, port, path, method, headers: allHeaders, agent: this.#agent, ...(signal && { signal }) };
    request(options, resolve).on('connect', resolve).on('error', reject).end(bytes);
    return promise;
  }

  [Symbol.dispose](): void {
    this.#isDisposed = true;
    this.#agent.destroy();
    for (const stream of this.#streams) stream.destroy();
  }

  async #connect(open: () => Promise<Duplex>): Promise<Duplex> {
    const { host, tls } = this.#origin;
    const stream = await open();
    if (this.#isDisposed) {
      stream.destroy();
      throw new Error('the request was canceled');
    }
    this.#streams.add(stream);
    stream.once('close', () => this.#streams.delete(stream));
    if (tls === undefined) return stream;
    const { connect } = process.getBuiltinModule('node:tls');
    const { promise, resolve, reject } = Promise.withResolvers<Duplex>();
    const name = tls.servername ?? host;
    // Tells a server with several certificates which one is wanted. It may only be a name, not an address (RFC 6066).
    const servername = process.getBuiltinModule('node:net').isIP(name) === 0 ? name : '';
    const secure = connect({ ...tls, host: name, servername, socket: stream }, () => resolve(secure));
    secure.once('error', reject);
    // A stream that breaks during the handshake may only report that it was closed.
    const closed = Object.assign(new Error('the connection was closed'), { code: 'ECONNRESET' });
    stream.on('error', reject).once('close', () => reject(closed));
    return promise;
  }
}

async function* linesOf(response: IncomingMessage, signal: AbortSignal | undefined): AsyncGenerator<string> {
  let rest = '';
  try {
    for await (const text of response.setEncoding('utf8')) {
      const lines = `${rest}${String(text)}`.split('\n');
      rest = lines.pop()!;
      yield* lines;
    }
  } catch (error) {
    signal?.throwIfAborted();
    throw error;
  }
  if (rest !== '') yield rest;
}

/** Node writes each character of a header as one byte, so UTF-8 bytes are passed to it as characters. */
const encodeHeaders = (headers: Headers): Record<string, string | string[]> => {
  const bytes = (text: string): string => Buffer.from(text).toString('latin1');
  return Object.fromEntries(
    Object.entries(headers).map(([name, value]) => [name, typeof value === 'string' ? bytes(value) : value.map(bytes)]),
  );
};

/** Retry-After holds seconds, or a date by the server's own clock. */
const parseRetryAfter = ({ 'retry-after': value = '', date }: IncomingHttpHeaders): number | undefined => {
  if (/^\d+$/.test(value)) return Number(value) * 1000;
  const waitMs = value.endsWith('GMT') ? Date.parse(value) - Date.parse(date ?? '') : Number.NaN;
  return Number.isNaN(waitMs) ? undefined : Math.max(0, waitMs);
};

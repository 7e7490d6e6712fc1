import type { IncomingHttpHeaders } from 'node:http';
import type { Duplex } from 'node:stream';
import type { SecureContext } from 'node:tls';
import { basicAuth } from '../../model/basic-auth.ts';
import { LIMITS } from '../../model/limits/limits.ts';
import { HttpClient, type Origin } from '../../hosts/http/client.ts';
import { KplayError } from '../../model/errors.ts';
import { hostnameOf, type Login, portOf, proxyFor, type Sources } from './sources.ts';

/** How servers are reached: from a host through its SSH connection, or from the controller. */
export interface Network {
  /** Who makes the connections, for messages. */
  readonly host: string;
  readonly signal: AbortSignal;
  connect(host: string, port: number): Promise<Duplex>;
}
export interface Request {
  readonly method?: 'GET' | 'HEAD';
  readonly accept?: string;
  /** Sent only to the origin of the first URL, never to another that a redirect names. */
  readonly authorization?: string | undefined;
}
export interface Response extends Disposable {
  /** After redirects. */
  readonly url: URL;
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: AsyncIterable<Buffer>;
}

const MAX_REDIRECTS = 10;
const STALL_SECONDS = LIMITS.artifactStall.max;
/** Checksum lists, tokens and manifests: registries limit the last to 4 MiB. */
const MAX_DOCUMENT_BYTES = 4 << 20;
const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);

export const basicAuthorization = (login: Login | undefined): string | undefined => login && basicAuth(login.username, login.password);

/** Without the query, where redirects carry signatures. */
const shown = (url: URL): string => url.origin + url.pathname;

const proxyHeaders = ({ username, password }: URL): Record<string, string> => {
  const login = username === '' ? undefined : { username: decodeURIComponent(username), password: decodeURIComponent(password) };
  const authorization = basicAuthorization(login);
  return authorization === undefined ? {} : { 'proxy-authorization': authorization };
};

/** The error for a response that is not a success. */
export const statusError = ({ url, status }: Response): KplayError => {
  const hints: Readonly<Record<number, string>> = {
    401: `check the login for ${url.host} in artifact_logins`,
    403: `check the login for ${url.host} in artifact_logins, and that a proxy allows this server`,
    404: 'check the version, and that the mirror has it',
    407: 'check the login in artifact_proxy',
    429: `the server limits requests: retry later, or add a login for ${url.host} to artifact_logins`,
  };
  return new KplayError('E_STATE', `${shown(url)} returned HTTP ${status}`, { hint: hints[status] ?? 'retry when the server works again' });
};

/** The whole body of a successful response that is known to be small. */
export const readDocument = async (response: Response, maxBytes = MAX_DOCUMENT_BYTES): Promise<Buffer> => {
  if (response.status !== 200) throw statusError(response);
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response.body) {
    size += chunk.length;
    if (size > maxBytes) throw new KplayError('E_STATE', `${shown(response.url)} is larger than ${maxBytes} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
};

/** The controller's CAs and these. Parsing them all takes as long as many handshakes, so connections share the result. */
export const trusting = (ca: string): SecureContext => {
  const { createSecureContext, getCACertificates } = process.getBuiltinModule('node:tls');
  return createSecureContext(ca === '' ? {} : { ca: [...getCACertificates(), ca] });
};

/**
 * HTTP requests to artifact sources, with their proxy and CA. Failures are E_STATE with a remedy, or the reason of the network's
 * signal.
 */
export class Downloader {
  readonly sources: Sources;
  readonly #network: Network;
  readonly #secureContext: SecureContext;

  constructor(sources: Sources, network: Network, secureContext = trusting(sources.ca)) {
    this.#secureContext = secureContext;
    this.sources = sources;
    this.#network = network;
  }

  /** Follows redirects, but never from https to http. */
  async request(first: URL, request: Request = {}): Promise<Response> {
    for (let [url, count] = [first, 0]; count <= MAX_REDIRECTS; count++) {
      const response = await this.#send(url, url.origin === first.origin ? request : { ...request, authorization: undefined });
      const { location } = response.headers;
      if (!REDIRECTS.has(response.status) || location === undefined) return response;
      response[Symbol.dispose]();
      const next = URL.parse(location, url.href);
      if (next === null || ![url.protocol, 'https:'].includes(next.protocol))
        throw new KplayError('E_STATE', `${shown(url)} redirects to a URL without TLS`, { hint: 'correct the external URL of the server' });
      url = next;
    }
    throw new KplayError('E_STATE', `${shown(first)} redirects more than ${MAX_REDIRECTS} times`, { hint: 'check the URL of the mirror' });
  }

  async #send(url: URL, { method = 'GET', accept = '*/*', authorization }: Request): Promise<Response> {
    const proxy = proxyFor(this.sources, url);
    // Proxies tunnel only TLS. Plain requests are sent to them with the whole URL.
    const relay = url.protocol === 'http:' ? proxy : undefined;
    const ended = new AbortController();
    const timer = setTimeout(() => ended.abort(new Error(`no data for ${STALL_SECONDS} s`)), STALL_SECONDS * 1000);
    const signal = AbortSignal.any([this.#network.signal, ended.signal]);
    const clients = proxy && !relay ? this.#tunneled(url, proxy, signal) : [this.#direct(relay ?? url)];
    const close = (): void => {
      clearTimeout(timer);
      for (const client of clients) client[Symbol.dispose]();
    };
    const failure = (error: unknown): unknown => this.#failure(url, proxy, signal.aborted ? signal.reason : error);
    try {
      const headers = {
        host: url.host,
        accept,
        'user-agent': 'kplay',
        ...(authorization && { authorization }),
        ...(relay && proxyHeaders(relay)),
      };
      const message = await clients[0]!.open({ method, path: (relay ? url.origin : '') + url.pathname + url.search, headers, signal });
      async function* body(): AsyncGenerator<Buffer> {
        try {
          for await (const chunk of message) {
            timer.refresh();
            yield chunk as Buffer;
          }
        } catch (error) {
          throw failure(error);
        }
      }
      return { url, status: message.statusCode ?? 0, headers: message.headers, body: body(), [Symbol.dispose]: close };
    } catch (error) {
      close();
      throw failure(error);
    }
  }

  #origin(url: URL): Origin {
    const origin = { host: hostnameOf(url), port: portOf(url) };
    return url.protocol === 'http:' ? origin : { ...origin, tls: { secureContext: this.#secureContext } };
  }

  #direct(url: URL): HttpClient {
    return new HttpClient(this.#origin(url), () => this.#network.connect(hostnameOf(url), portOf(url)));
  }

  /** The client of the server, then that of the proxy which carries it. */
  #tunneled(url: URL, proxy: URL, signal: AbortSignal): readonly HttpClient[] {
    const carrier = this.#direct(proxy);
    const target = `${url.hostname}:${portOf(url)}`;
    const open = async (): Promise<Duplex> => {
      const answer = await carrier.open({ method: 'CONNECT', path: target, headers: { host: target, ...proxyHeaders(proxy) }, signal });
      if (answer.statusCode !== 200) throw new Error(`the proxy returned HTTP ${answer.statusCode}`);
      return answer.socket;
    };
    return [new HttpClient(this.#origin(url), open), carrier];
  }

  #failure(url: URL, proxy: URL | undefined, cause: unknown): unknown {
    const { host, signal } = this.#network;
    if (signal.aborted) return signal.reason;
    const { message, code = '' } = cause as NodeJS.ErrnoException;
    const hint = /CERT|SIGNATURE|ISSUER/.test(code)
      ? `set artifact_ca to the CA that signed the certificate of ${url.host}, which must be valid for that name`
      : proxy
        ? 'check artifact_proxy and artifact_no_proxy'
        : `check DNS and firewalls between ${host} and ${url.host}, or set artifact_proxy, artifact_mirror or artifact_bundle`;
    const via = proxy ? ` through the proxy ${proxy.host}` : '';
    return new KplayError('E_STATE', `${host} cannot download ${shown(url)}${via}: ${message || code}`, { hint, cause });
  }
}

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { basicAuth } from '../../model/basic-auth.ts';
import { checkLimit, LIMITS } from '../../model/limits/limits.ts';
import type { Clock } from '../../model/clock.ts';
import { KplayError } from '../../model/errors.ts';
import { urlCredentials, withoutUrlCredentials } from './url-credentials.ts';

/** What everything needs that fetches something. */
export interface FetchContext {
  /** Relative paths begin here. */
  readonly cwd: string;
  readonly signal: AbortSignal;
  readonly clock: Clock;
  /** A transfer is given up after so long without data. */
  readonly stallSeconds: number;
}
type RequestHeaders = Readonly<Record<string, string>>;

/** Answers after which it is worth to ask again: too many requests, and servers that are starting or overloaded. */
const BUSY = [429, 500, 502, 503, 504, 520];
const WAITS_MS = [500, 2000, 5000];

/**
 * The content of an address; undefined where there is none (404). Any other refusal is E_GALAXY, no answer E_CONNECT, a stall E_TIMEOUT.
 */
export const download = async (url: string, around: FetchContext, headers: RequestHeaders = {}): Promise<Buffer | undefined> => {
  if (url.startsWith('file:')) return readLocal(fileURLToPath(url));
  const address = withoutUrlCredentials(url);
  const login = urlCredentials(url);
  const allHeaders = { ...headers, ...(login && { authorization: basicAuth(login.name, login.password) }) };
  for (let asked = 0; ; asked += 1) {
    const { status, body } = await ask(address, allHeaders, around);
    if (status === 404) return undefined;
    if (status < 300) return body;
    const waitMs = BUSY.includes(status) ? WAITS_MS[asked] : undefined;
    if (waitMs === undefined) throw refused(address, status, body);
    await around.clock.wait(waitMs, around.signal);
  }
};

/** One request, with its redirects. A login is not handed on to another server. */
export const ask = async (
  address: string,
  headers: RequestHeaders,
  { signal: interrupted, stallSeconds }: FetchContext,
  form?: URLSearchParams,
): Promise<{ readonly status: number; readonly body: Buffer }> => {
  const stalled = new AbortController();
  const hint = LIMITS.galaxyStall.hint;
  const timer = setTimeout(
    () => stalled.abort(new KplayError('E_TIMEOUT', `${address} timed out: no data for ${stallSeconds} s`, { hint })),
    stallSeconds * 1000,
  );
  const signal = AbortSignal.any([interrupted, stalled.signal]);
  try {
    const response = await fetch(address, { headers, signal, ...(form && { method: 'POST', body: form }) });
    timer.refresh();
    return { status: response.status, body: await readLimited(response.body ?? [], address, () => timer.refresh()) };
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof KplayError) throw error;
    const { message, cause } = error as Error;
    const { code, message: why = message } = (cause ?? {}) as NodeJS.ErrnoException;
    throw new KplayError('E_CONNECT', `${address} cannot be read: ${why || code}`, {
      hint: 'check the URL and the network; set HTTPS_PROXY for a proxy, or NODE_EXTRA_CA_CERTS for a private CA',
    });
  } finally {
    clearTimeout(timer);
  }
};

/** All bytes of a stream, which is closed as soon as they are too many. `name` is for the message. */
export const readLimited = async (
  stream: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  name: string,
  onData?: () => void,
): Promise<Buffer> => {
  const chunks: Uint8Array[] = [];
  let sizeBytes = 0;
  for await (const chunk of stream) {
    checkLimit('E_GALAXY', 'galaxyArchive', `the size of ${name}`, (sizeBytes += chunk.length));
    chunks.push(chunk);
    onData?.();
  }
  return Buffer.concat(chunks);
};

const refused = (address: string, status: number, body: Buffer): KplayError =>
  new KplayError('E_GALAXY', `${address} returned HTTP status ${status}`, {
    detail: body.toString().slice(0, 1000),
    hint: [401, 403].includes(status) ? 'the server requires authentication: see docs/guides/roles-and-collections.md' : undefined,
  });

const readLocal = (file: string): Buffer => {
  try {
    return readFileSync(file);
  } catch (cause) {
    throw new KplayError('E_FILE', `${file} cannot be read`, { cause });
  }
};

import { basicAuth } from '../../model/basic-auth.ts';
import { KplayError } from '../../model/errors.ts';
import { readPassword, refuseWorldReadable } from '../input/password.ts';

const TIMEOUT_MS = 10_000;

/** The URL is a secret: it is read like a password and appears in no error. Fails with E_FILE or E_USAGE. */
export const readWebhookUrl = (file: string): URL => {
  if (/\/https?:\//.test(file))
    throw new KplayError('E_USAGE', '--webhook-file takes a file, not a URL', {
      hint: 'other users can see command lines: put the URL in a file',
    });
  refuseWorldReadable(file);
  const text = readPassword(file).trim();
  const url = /\s/.test(text) ? null : URL.parse(text);
  if (url && ['http:', 'https:'].includes(url.protocol)) return url;
  throw new KplayError('E_USAGE', `the webhook file ${file} does not contain a URL`, { hint: 'it must contain one line: https://…' });
};

/** Posts once, because a retry could notify twice. Returns the reason for a failure, without any part of the URL. */
export const postJson = async (url: URL, body: object, signal = AbortSignal.timeout(TIMEOUT_MS)): Promise<string | undefined> => {
  const { username, password } = url;
  const { unescape } = process.getBuiltinModule('node:querystring');
  const login = username + password === '' ? {} : { authorization: basicAuth(unescape(username), unescape(password)) };
  try {
    const response = await fetch(url.origin + url.pathname + url.search, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'user-agent': 'kplay', ...login },
      body: JSON.stringify(body),
      // The body must not reach another server, and most redirects would turn the POST into a GET.
      redirect: 'manual',
      signal,
    });
    await response.body?.cancel();
    return response.ok ? undefined : `HTTP status ${response.status}`;
  } catch (error) {
    if (signal.aborted) return `no response within ${TIMEOUT_MS / 1000} s`;
    return `the server is unreachable (${((error as Error).cause as NodeJS.ErrnoException | undefined)?.code ?? 'no connection'})`;
  }
};

import { spawnSync } from 'node:child_process';
import { LIMITS, limitText } from '../../model/limits/limits.ts';
import { evaluationError } from '../value/errors.ts';
import type { WebRequest, WebResponse } from './io.ts';

/** Runs in a process of its own, because a template cannot wait. */
const SCRIPT = `
const files = require('node:fs');
const { url, headers, timeoutMs, verify, caFile, socketPath, ciphers } = JSON.parse(files.readFileSync(0, 'utf8'));
const get = () => new Promise((resolve, reject) => {
  const options = { headers: { 'accept-encoding': 'identity', connection: 'close', ...headers }, timeout: timeoutMs, socketPath, ciphers };
  const request = require(url.startsWith('https:') ? 'node:https' : 'node:http')
    .get(url, { ...options, rejectUnauthorized: verify, ca: caFile && files.readFileSync(caFile) }, resolve)
    .on('error', reject)
    .on('timeout', () => request.destroy(new Error('timed out')));
});
const textOf = async response => {
  const isZipped = /^gzip$/i.test(response.headers['content-encoding']);
  const chunks = [];
  let size = 0;
  for await (const chunk of isZipped ? require('node:stream').compose(response, require('node:zlib').createGunzip()) : response) {
    if ((size += chunk.length) > ${LIMITS.content.max}) throw new Error('the response exceeds the limit of ${limitText('content')}');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
};
get()
  .then(async response => {
    const { statusCode: status, statusMessage: reason, headers: { location, 'www-authenticate': challenge } } = response;
    return { status, reason, location, challenge, body: await textOf(response) };
  })
  .catch(error => ({ error: error.message || String(error.code) }))
  .then(answer => files.writeFileSync(1, JSON.stringify(answer)))
  .then(() => process.exit());
`;
/** The script's timeout applies to each read, as Ansible's does; this ends a response that never does. */
const GRACE_MS = 60_000;

/** One GET, which follows no redirect; E_TEMPLATE when there is no response. */
export const webRequest = (request: WebRequest, env: Readonly<Record<string, string | undefined>>): WebResponse => {
  const { proxy, socketPath, timeoutMs, url } = request;
  const done = spawnSync(process.execPath, ['--no-warnings', ...(url.startsWith('https:') ? ['--use-system-ca'] : []), '-e', SCRIPT], {
    input: JSON.stringify(request),
    encoding: 'utf8',
    timeout: timeoutMs + GRACE_MS,
    maxBuffer: 1 << 28,
    env: { ...env, NODE_USE_ENV_PROXY: proxy && socketPath === undefined ? '1' : '0' },
  });
  if (done.error || done.status !== 0) throw evaluationError(`Failed lookup url for ${url} : ${done.error?.message ?? done.stderr}`);
  // The script above wrote it.
  const answer = JSON.parse(done.stdout) as WebResponse | { readonly error: string };
  if ('error' in answer) throw evaluationError(`Failed lookup url for ${url} : ${answer.error}`);
  return answer;
};

import { writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { expect } from 'vitest';
import { serve } from '../../hosts/http/_server.ts';

export interface Answer {
  readonly status?: number;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}
export interface Asked {
  /** Method and path with its query. */
  readonly what: string;
  readonly headers: IncomingMessage['headers'];
  readonly body: unknown;
}
export interface ApiServer extends AsyncDisposable {
  readonly asked: readonly Asked[];
  /** Writes a kubeconfig for it into a folder, with these fields besides. */
  kubeconfig(dir: string, user?: object, cluster?: object, path?: string): string;
}

let files = 0;
export const writeConfig = (dir: string, config: unknown): string => {
  files += 1;
  const file = join(dir, `kubeconfig-${files}`);
  writeFileSync(file, typeof config === 'string' ? config : JSON.stringify(config));
  return file;
};
export const configOf = (cluster: object, user: object): object => ({
  'current-context': 'one',
  contexts: [{ name: 'one', context: { cluster: 'c', user: 'u' } }],
  clusters: [{ name: 'c', cluster }],
  users: [{ name: 'u', user }],
});

/** An API server that gives the answers of a test in their order, the last of them for good; 'hangs up' breaks the connection. What no test knows fails it. */
export const apiServer = async (answers: Readonly<Record<string, readonly (Answer | 'hangs up')[]>>): Promise<ApiServer> => {
  const asked: Asked[] = [];
  const unknown: string[] = [];
  const left = new Map(Object.entries(answers).map(([what, all]) => [what, [...all]]));
  const server = await serve((request, response) => {
    let text = '';
    request.on('data', chunk => (text += String(chunk)));
    request.on('end', () => {
      const what = `${request.method} ${request.url}`;
      asked.push({ what, headers: request.headers, body: text === '' ? undefined : JSON.parse(text) });
      const mine = left.get(what) ?? left.get(what.replace(/\?.*/, ''));
      const answer = mine && mine.length > 1 ? mine.shift() : mine?.[0];
      if (answer === undefined) unknown.push(what);
      if (answer === 'hangs up') return void request.socket.destroy();
      const { status = 200, body = {}, headers = {} } = answer ?? { status: 400 };
      response.writeHead(status, headers).end(typeof body === 'string' ? body : JSON.stringify(body));
    });
  }, true);
  return {
    asked,
    kubeconfig: (dir, user = {}, cluster = {}, path = '') => {
      const url = `https://127.0.0.1:${server.port}${path}`;
      return writeConfig(dir, configOf({ server: url, 'certificate-authority-data': server.ca?.toString('base64'), ...cluster }, user));
    },
    async [Symbol.asyncDispose]() {
      await server.stop();
      expect(unknown, 'requests that the test does not know').toEqual([]);
    },
  };
};

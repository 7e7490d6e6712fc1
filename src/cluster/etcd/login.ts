import type { Origin } from '../../hosts/http/client.ts';
import { KplayError } from '../../model/errors.ts';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import { content } from '../../hosts/probes/content.ts';

/** PEM files on the task's host. */
export interface LoginFiles {
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

/** What the files hold; E_PROBE where one is not there or not readable. */
export const readLogin = async (tunnel: ApiTunnel, { ca, cert, key }: LoginFiles): Promise<Origin['tls']> => {
  const entries = Object.entries({ ca, cert, key }).filter((entry): entry is [string, string] => entry[1] !== undefined);
  if (entries.length === 0) return {};
  const files = await tunnel.observe<readonly (Buffer | undefined)[]>(entries.map(([, subject]) => ({ kind: content, subject })));
  return Object.fromEntries(
    entries.map(([name, path], index) => {
      const bytes = files[index];
      if (bytes === undefined)
        throw new KplayError('E_PROBE', `there is no ${path} on ${tunnel.host}`, { hint: `name another file: ${name}` });
      return [name, bytes];
    }),
  );
};

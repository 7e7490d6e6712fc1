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

/** Reads the files. E_PROBE if one is missing or unreadable. */
export const readLogin = async (tunnel: ApiTunnel, { ca, cert, key }: LoginFiles): Promise<Origin['tls']> => {
  const entries = Object.entries({ ca, cert, key }).filter((entry): entry is [string, string] => entry[1] !== undefined);
  if (entries.length === 0) return {};
  const files = await tunnel.observe<readonly (Buffer | undefined)[]>(entries.map(([, subject]) => ({ kind: content, subject })));
  return Object.fromEntries(
    entries.map(([name, path], index) => {
      const bytes = files[index];
      if (bytes === undefined)
        throw new KplayError('E_PROBE', `${path} does not exist on ${tunnel.host}`, {
          hint: `set the argument ${name} to an existing file`,
        });
      return [name, bytes];
    }),
  );
};

import { posix } from 'node:path';
import { extendError, KplayError } from '../../model/errors.ts';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import type { ProbeKind } from '../../model/probe.ts';
import { secret } from '../../hosts/probes/content.ts';
import { literalPath, joinLiteral } from '../../hosts/shell/path.ts';

/** A file on the task's host, and the part of it that is read. */
export interface KubeconfigEntry {
  readonly tunnel: ApiTunnel;
  readonly path: string;
  /** As messages call it: `user 'admin'`. */
  readonly title: string;
}

export const printablePath = (path: string): string => path.replaceAll('\0', '');

/** E_STATE that names the file, the part and the fields; never what they hold. */
export const entryError = ({ tunnel, path, title }: KubeconfigEntry, why: string, hint?: string): KplayError =>
  new KplayError('E_STATE', `${printablePath(path)} on ${tunnel.host}, ${title}: ${why}`, hint === undefined ? {} : { hint });

/** E_PROBE where there is no such file, or it is not readable. */
export const readHostFile = async (tunnel: ApiTunnel, path: string, kind: ProbeKind<Buffer | undefined> = secret): Promise<Buffer> => {
  const bytes = await tunnel.observe<Buffer | undefined>({ kind, subject: path }).catch((cause: unknown) => {
    if (!(cause instanceof KplayError) || cause.code !== 'E_PROBE') throw cause;
    throw extendError(cause, { message: printablePath(cause.message), hint: 'it is for root: become: true' });
  });
  if (bytes === undefined)
    throw new KplayError('E_PROBE', `there is no ${printablePath(path)} on ${tunnel.host}`, {
      hint: path.includes(':')
        ? 'kubeconfig is one file: lists of them are not merged'
        : 'run the task on a master or delegate it to one, or name another file: kubeconfig',
    });
  return bytes;
};

/** Relative to the folder of the kubeconfig; nothing in it is expanded. */
export const resolvePath = ({ path }: KubeconfigEntry, file: string): string =>
  posix.isAbsolute(file) ? literalPath(file) : joinLiteral(posix.dirname(path), `/${file}`);

/** What a field holds in base64 or in a file; kubectl refuses both at once, too. */
export const readCredential = async <Name extends string>(
  entry: KubeconfigEntry,
  name: Name,
  fields: Readonly<Partial<Record<Name | `${Name}-data`, unknown>>>,
): Promise<Buffer | undefined> => {
  const [file, data] = [fields[name], fields[`${name}-data`]] as (string | undefined)[];
  if (data === undefined) return file === undefined ? undefined : readHostFile(entry.tunnel, resolvePath(entry, file));
  if (file !== undefined) throw entryError(entry, `'${name}' and '${name}-data' are both given`, 'keep one of them');
  const bytes = Buffer.from(data, 'base64');
  if (bytes.toString('base64') !== data.replaceAll(/\s/g, '')) throw entryError(entry, `'${name}-data' is not base64`);
  return bytes;
};

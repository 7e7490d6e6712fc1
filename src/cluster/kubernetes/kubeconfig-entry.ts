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
  /** Its name in messages: `user 'admin'`. */
  readonly title: string;
}

export const printablePath = (path: string): string => path.replaceAll('\0', '');

/** An E_STATE error that names the file, the entry and the fields, but never their values. */
export const entryError = ({ tunnel, path, title }: KubeconfigEntry, why: string, hint?: string): KplayError =>
  new KplayError('E_STATE', `${printablePath(path)} on ${tunnel.host}, ${title}: ${why}`, hint === undefined ? {} : { hint });

/** E_PROBE if the file is missing or unreadable. */
export const readHostFile = async (tunnel: ApiTunnel, path: string, kind: ProbeKind<Buffer | undefined> = secret): Promise<Buffer> => {
  const bytes = await tunnel.observe<Buffer | undefined>({ kind, subject: path }).catch((cause: unknown) => {
    if (!(cause instanceof KplayError) || cause.code !== 'E_PROBE') throw cause;
    throw extendError(cause, { message: printablePath(cause.message), hint: 'if only root can read the file, set become: true' });
  });
  if (bytes === undefined)
    throw new KplayError('E_PROBE', `${printablePath(path)} does not exist on ${tunnel.host}`, {
      hint: path.includes(':')
        ? 'kubeconfig must be a single file: a list of files is not merged'
        : 'run the task on a control plane node, delegate it to one, or set kubeconfig to another file',
    });
  return bytes;
};

/** Relative to the directory of the kubeconfig, without any expansion. */
export const resolvePath = ({ path }: KubeconfigEntry, file: string): string =>
  posix.isAbsolute(file) ? literalPath(file) : joinLiteral(posix.dirname(path), `/${file}`);

/** A field's content, from its base64 data or its file. Like kubectl, rejects both at once. */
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

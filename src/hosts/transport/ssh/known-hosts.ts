import { createHash } from 'node:crypto';
import { matchesHost } from '../../../model/host-names.ts';

/** One line of a known_hosts file (sshd(8), "SSH_KNOWN_HOSTS FILE FORMAT"). */
export interface KnownHost {
  readonly file: string;
  /** 1-based. */
  readonly line: number;
  readonly marker?: '@revoked' | '@cert-authority';
  readonly hosts: string;
  readonly type: string;
  /** The key in wire format. */
  readonly key: Buffer;
}

/** Reads the entries of a known_hosts file. Like OpenSSH, it skips comments and damaged lines. */
export const parseKnownHosts = (text: string, file: string): readonly KnownHost[] =>
  text.split('\n').flatMap((raw, index): KnownHost[] => {
    const words = raw.trim().split(/\s+/);
    const marker = words[0]?.startsWith('@') ? words.shift() : undefined;
    const [hosts = '', type, key] = words;
    if (hosts === '' || hosts.startsWith('#') || type === undefined || key === undefined) return [];
    const entry = { file, line: index + 1, hosts, type, key: Buffer.from(key, 'base64') };
    if (marker === undefined) return [entry];
    return marker === '@revoked' || marker === '@cert-authority' ? [{ ...entry, marker }] : [];
  });

/** A host's name in known_hosts: `[host]:port`, or only the host if the port is 22. */
export const hostName = (host: string, port: number): string => (port === 22 ? host.toLowerCase() : `[${host.toLowerCase()}]:${port}`);

/** The fingerprint that `ssh-keygen -l` prints. */
export const fingerprint = (key: Buffer): string => `SHA256:${createHash('sha256').update(key).digest('base64').replaceAll('=', '')}`;

/** The type that a key in wire format names, such as `ssh-ed25519`. */
export const keyType = (key: Buffer): string => (key.length < 4 ? '' : key.toString('latin1', 4, 4 + key.readUInt32BE(0)));

/** What known_hosts says of the key that a host presents. */
export type HostKeyStatus =
  | { readonly status: 'known' | 'unknown' }
  | { readonly status: 'revoked' | 'changed'; readonly entry: KnownHost }
  /** Only a certificate authority is on record for the host, so its plain key proves nothing. */
  | { readonly status: 'certified'; readonly entry: KnownHost };

export const checkHostKey = (entries: readonly KnownHost[], name: string, key: Buffer): HostKeyStatus => {
  const ofHost = entries.filter(entry => matchesHost(entry.hosts, name));
  const revoked = entries.find(entry => entry.marker === '@revoked' && entry.key.equals(key) && matchesHostOnAnyPort(entry, name));
  if (revoked) return { status: 'revoked', entry: revoked };
  const plain = ofHost.filter(entry => entry.marker === undefined);
  if (plain.some(entry => entry.key.equals(key))) return { status: 'known' };
  const [changed] = plain.toSorted((a, b) => Number(b.type === keyType(key)) - Number(a.type === keyType(key)));
  if (changed) return { status: 'changed', entry: changed };
  // As in OpenSSH, a key that is on record for the host without a port is trusted on every port.
  const host = withoutPort(name);
  if (host !== name && entries.some(entry => !entry.marker && matchesHost(entry.hosts, host) && entry.key.equals(key)))
    return { status: 'known' };
  const authority = ofHost.find(entry => entry.marker === '@cert-authority');
  return authority ? { status: 'certified', entry: authority } : { status: 'unknown' };
};

const withoutPort = (name: string): string => name.replace(/^\[(.*)\]:\d+$/, '$1');

/** Whether an entry matches the host `name`, with or without its port. */
export const matchesHostOnAnyPort = ({ hosts }: KnownHost, name: string): boolean => {
  const host = withoutPort(name);
  return matchesHost(hosts, name) || (host !== name && matchesHost(hosts, host));
};

/** The key types on record for a host. They are asked for first, because a host with several keys might otherwise present one that is not on record. */
export const knownTypes = (entries: readonly KnownHost[], name: string): readonly string[] =>
  entries.filter(entry => entry.marker === undefined && matchesHost(entry.hosts, name)).map(entry => entry.type);

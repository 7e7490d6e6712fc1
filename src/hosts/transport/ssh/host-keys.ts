import { appendFile, readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { makeDirectory } from '../../../model/files/make-directory.ts';
import { type ErrorFacts, KplayError } from '../../../model/errors.ts';
import { hashName } from '../../../model/host-names.ts';
import { quote, sh } from '../../shell/sh.ts';
import {
  matchesHostOnAnyPort,
  fingerprint,
  hostName,
  checkHostKey,
  keyType,
  type KnownHost,
  knownTypes,
  parseKnownHosts,
} from './known-hosts.ts';

/** `off` is used only if Ansible's host_key_checking=False asks for it. */
export type HostKeyPolicy = 'strict' | 'accept-new' | 'off';

/** How known_hosts and messages identify a host. */
export interface HostIdentity {
  readonly inventoryName: string;
  readonly host: string;
  readonly port: number;
  /** HostKeyAlias: the name to look up instead of the host. */
  readonly alias?: string;
  readonly policy: HostKeyPolicy;
  /** The files to read. New keys are written to the first one. */
  readonly files: readonly string[];
  readonly hashNames: boolean;
}

/** One known_hosts file as it was read, with what was added to it since. */
interface KnownHostsFile {
  readonly entries: KnownHost[];
  lineCount: number;
  endsWithNewline: boolean;
}

/**
 * The host keys on record. They are checked and recorded one at a time, so parallel connections do not race: the second host that appears under
 * a name is checked against the key of the first one.
 */
export class HostKeys {
  readonly #files = new Map<string, Promise<KnownHostsFile>>();
  readonly #entriesByHost = new Map<string, Promise<readonly KnownHost[]>>();
  #queue: Promise<unknown> = Promise.resolve();

  /** Fails with E_HOST_KEY unless the key may be trusted. */
  verify(identity: HostIdentity, key: Buffer): Promise<void> {
    const verified = this.#queue.then(() => this.#verify(identity, key));
    this.#queue = verified.catch(() => undefined);
    return verified;
  }

  /** The serverHostKey algorithms to ask for. Those of the keys on record come first. Undefined: ssh2's own order, whose offer all its connections share. */
  async algorithms(identity: HostIdentity, allowed: readonly string[] = ALGORITHMS): Promise<readonly string[] | undefined> {
    const known = new Set(knownTypes(await this.#entries(identity), nameOf(identity)).map(keyTypeOf));
    const isKnown = (algorithm: string): boolean => known.has(keyTypeOf(algorithm));
    const order = allowed.toSorted((a, b) => Number(isKnown(b)) - Number(isKnown(a)));
    return allowed === ALGORITHMS && order.every((algorithm, at) => algorithm === ALGORITHMS[at]) ? undefined : order;
  }

  /** The entry that only OpenSSH can check for this host: a CA, or a key of a type that ssh2 lacks if there is no other. */
  async entryForOpenssh(identity: HostIdentity): Promise<KnownHost | undefined> {
    if (identity.policy === 'off') return undefined;
    const entries = await this.#entries(identity);
    const plain = entries.filter(({ marker }) => marker === undefined);
    return (
      entries.find(({ marker }) => marker === '@cert-authority') ??
      (plain.some(({ type }) => ALGORITHMS.includes(type)) ? undefined : plain[0])
    );
  }

  /** Whether any key is on record for the host. */
  async isKnown(identity: HostIdentity): Promise<boolean> {
    return knownTypes(await this.#entries(identity), nameOf(identity)).length > 0;
  }

  async #verify(identity: HostIdentity, key: Buffer): Promise<void> {
    if (identity.policy === 'off') return;
    const verdict = checkHostKey(await this.#entries(identity), nameOf(identity), key);
    if (verdict.status === 'known') return;
    if (verdict.status === 'revoked') throw revokedKey(identity, key, verdict.entry);
    if (verdict.status === 'changed') throw changedKey(identity, key, verdict.entry);
    if (verdict.status === 'certified') throw certificateOnly(identity, verdict.entry);
    if (identity.policy !== 'accept-new') throw unknownKey(identity, key);
    await this.#record(identity, key);
  }

  async #record(identity: HostIdentity, key: Buffer): Promise<void> {
    const [file] = identity.files;
    if (file === undefined) return;
    const known = await this.#file(file);
    const name = nameOf(identity);
    const line = `${identity.hashNames ? hashName(name) : name} ${keyType(key)} ${key.toString('base64')}\n`;
    makeDirectory(dirname(file), 0o700);
    // A single write in append mode, so the line stays whole if another program appends at the same time.
    await appendFile(file, known.endsWithNewline ? line : `\n${line}`, { mode: 0o600 });
    known.entries.push(...parseKnownHosts(line, file).map(entry => ({ ...entry, line: known.lineCount + 1 })));
    known.lineCount += 1;
    known.endsWithNewline = true;
    this.#entriesByHost.clear();
  }

  /** The entries that match a host. Cached, because a login needs them several times and hashed names are slow to compare. */
  #entries(identity: HostIdentity): Promise<readonly KnownHost[]> {
    const { files } = identity;
    const name = nameOf(identity);
    const key = JSON.stringify([name, files]);
    const entries = this.#entriesByHost.get(key) ?? this.#findEntries(files, name);
    this.#entriesByHost.set(key, entries);
    return entries;
  }

  async #findEntries(files: readonly string[], name: string): Promise<readonly KnownHost[]> {
    const known = await Promise.all(files.map(file => this.#file(file)));
    return known.flatMap(({ entries }) => entries.filter(entry => matchesHostOnAnyPort(entry, name)));
  }

  #file(path: string): Promise<KnownHostsFile> {
    const file = this.#files.get(path) ?? readKnownHosts(path);
    this.#files.set(path, file);
    return file;
  }
}

const readKnownHosts = async (path: string): Promise<KnownHostsFile> => {
  const text = await readIfThere(path);
  const endsWithNewline = text === '' || text.endsWith('\n');
  return { entries: [...parseKnownHosts(text, path)], lineCount: text.split('\n').length - (endsWithNewline ? 1 : 0), endsWithNewline };
};

const nameOf = ({ alias, host, port }: Pick<HostIdentity, 'alias' | 'host' | 'port'>): string =>
  alias?.toLowerCase() ?? hostName(host, port);

/** The algorithms that ssh2 can check, in OpenSSH's order of preference. */
export const ALGORITHMS = 'ssh-ed25519 ecdsa-sha2-nistp256 ecdsa-sha2-nistp384 ecdsa-sha2-nistp521 rsa-sha2-512 rsa-sha2-256 ssh-rsa'.split(
  ' ',
);

/** The key type that a signature algorithm is for: an ssh-rsa key also signs as rsa-sha2-512. */
const keyTypeOf = (algorithm: string): string => (/^(ssh-rsa|rsa-sha2-\d+)$/.test(algorithm) ? 'ssh-rsa' : algorithm);

const readIfThere = async (file: string): Promise<string> => {
  try {
    return await readFile(file, 'utf8');
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') return '';
    throw new KplayError('E_FILE', `${file} cannot be read: ${(cause as Error).message}`, { cause });
  }
};

/** How messages name a host. */
export const describeHost = ({ inventoryName, host, port }: HostIdentity): string => `${inventoryName} (${host} port ${port})`;
const shortType = (key: Buffer): string => keyType(key).replace(/^ssh-/, '');
const positionOf = ({ file, line }: KnownHost): Pick<ErrorFacts, 'at'> => ({ at: { file, line, col: 1 } });

const unknownKey = (identity: HostIdentity, key: Buffer): KplayError =>
  new KplayError('E_HOST_KEY', `The host key of ${describeHost(identity)} is unknown: ${shortType(key)} ${fingerprint(key)}.`, {
    hint:
      `Compare the fingerprint with the output of \`ssh-keygen -lf /etc/ssh/ssh_host_${shortType(key).replace(/-.*/, '')}_key.pub\` on the host, then run again ` +
      `with --accept-new, which records the keys of new hosts (and never replaces one).`,
  });

const changedKey = (identity: HostIdentity, key: Buffer, entry: KnownHost): KplayError =>
  new KplayError('E_HOST_KEY', `The host key of ${describeHost(identity)} has changed. This could be a man-in-the-middle attack.`, {
    ...positionOf(entry),
    detail: `recorded:  ${entry.type} ${fingerprint(entry.key)}\npresented: ${keyType(key)} ${fingerprint(key)}`,
    hint: `If the host was reinstalled: ${sh`ssh-keygen -f ${entry.file} -R ${nameOf(identity)}`}, then run again with --accept-new.`,
  });

const revokedKey = (identity: HostIdentity, key: Buffer, entry: KnownHost): KplayError =>
  new KplayError('E_HOST_KEY', `${describeHost(identity)} presented a revoked host key: ${keyType(key)} ${fingerprint(key)}.`, {
    ...positionOf(entry),
    hint: `Do not connect until the host has a new key. The revocation is in ${quote(entry.file)}.`,
  });

const certificateOnly = (identity: HostIdentity, entry: KnownHost): KplayError =>
  new KplayError(
    'E_HOST_KEY',
    `${describeHost(identity)} is trusted only through an SSH CA (@cert-authority), which the built-in SSH client cannot verify.`,
    {
      ...positionOf(entry),
      hint: 'Install the OpenSSH client (openssh-client), which kplay then uses for this host.',
    },
  );

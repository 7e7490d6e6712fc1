import { createHash, hash } from 'node:crypto';
import type { BigIntStats } from 'node:fs';
import { join } from 'node:path';
import { textFromBytes } from '../../model/text/bytes-as-text.ts';
import { open, readdir, readFile, readFileSync, readlink, realpath, stat, statSync } from '../../model/files/reads.ts';
import { extendError, KplayError } from '../../model/errors.ts';
import type { Controller, Input } from '../../model/module.ts';
import { MAX_DIFF_BYTES } from '../../hosts/probes/content.ts';
import { isVaulted } from '../../ansible/vault/envelope.ts';

/** The content for a file on a host. */
export interface ContentSource<From = Input> {
  readonly input: From;
  readonly sizeBytes: number;
  readonly sha256: string;
  readonly sha1: string;
  readonly md5: string;
  /** For a diff; unset if it is not text, or too long. */
  readonly text: string | undefined;
}
/** Files up to this size are held in memory, larger ones are streamed when they are sent. */
const MAX_IN_MEMORY_BYTES = 1 << 20;
const CHUNK_BYTES = 1 << 18;

/** A source from bytes in memory. Digests and text are only computed when they are needed, and only once. */
class BytesSource implements ContentSource<Uint8Array> {
  readonly input: Uint8Array;
  readonly #sums = new Map<string, string>();
  constructor(bytes: Uint8Array) {
    this.input = bytes;
  }
  get sizeBytes(): number {
    return this.input.length;
  }
  get sha256(): string {
    return this.#hex('sha256');
  }
  get sha1(): string {
    return this.#hex('sha1');
  }
  get md5(): string {
    return this.#hex('md5');
  }
  get text(): string | undefined {
    return this.input.length > MAX_DIFF_BYTES || this.input.includes(0) ? undefined : Buffer.from(this.input).toString();
  }
  #hex(algorithm: string): string {
    const sum = this.#sums.get(algorithm) ?? hash(algorithm, this.input);
    this.#sums.set(algorithm, sum);
    return sum;
  }
}
export const bytesSource = (bytes: Uint8Array): ContentSource<Uint8Array> => new BytesSource(bytes);

/** The argument `checksum` of copy. */
export const requireChecksum = (expected: string | undefined, checksum: string, name: string): void => {
  if (expected && expected !== checksum)
    throw new KplayError('E_FILE', 'Copied file does not match the expected checksum. Transfer failed.', {
      detail: `${name}: ${checksum}`,
      fields: { checksum, expected_checksum: expected },
    });
};

/** A file of the controller; one that Ansible Vault encrypted is decrypted unless `decrypt` is false. E_FILE where it cannot be read. */
export const readSource = async (path: string, controller: Controller, decrypt = true): Promise<ContentSource> => {
  try {
    const info = statSync(path, { bigint: true });
    if (info.size > MAX_IN_MEMORY_BYTES)
      return decrypt && (await isVaultedFile(path))
        ? bytesSource(await readDecrypted(path, controller))
        : await streamedSource(path, info, controller);
    // Synchronous, as each host reads the file, twice: waiting for a thread would take eight times as long as the reading.
    const bytes = info.isFile() ? readFileSync(path) : await readFile(path);
    return controller.shared(decrypt && isVaulted(bytes) ? opened(bytes, path, controller) : bytes, bytesSource);
  } catch (cause) {
    if (cause instanceof KplayError) throw cause;
    throw new KplayError('E_FILE', `could not read ${path}`, { detail: String(cause), cause });
  }
};
/** Reads a file of the controller, and decrypts it if it is encrypted. Throws Node's errors if it cannot be read, or E_VAULT. */
export const readDecrypted = async (path: string, controller: Controller): Promise<Uint8Array> => {
  const bytes = await readFile(path);
  return isVaulted(bytes) ? opened(bytes, path, controller) : bytes;
};
/** Of a whole file Ansible says in other words that there is no password. */
const opened = (bytes: Uint8Array, path: string, controller: Controller): Uint8Array => {
  try {
    return controller.decrypt(bytes, path);
  } catch (error) {
    if (!(error instanceof KplayError) || !error.message.includes('no vault secrets found')) throw error;
    throw extendError(error, { message: `A vault password or secret must be specified to decrypt ${path}` });
  }
};
/** Whether this file of the controller was encrypted by Ansible Vault. */
export const isVaultedFile = async (path: string): Promise<boolean> => {
  await using file = await open(path);
  const { buffer, bytesRead } = await file.read(Buffer.alloc(32));
  return isVaulted(buffer.subarray(0, bytesRead));
};
/** A large file, read when it is sent. Its digests are computed once for all hosts, as long as the file does not change. */
const streamedSource = async (path: string, { size, dev, ino, ctimeNs }: BigIntStats, controller: Controller): Promise<ContentSource> => {
  const sizeBytes = Number(size);
  const sums = await controller.once(`sums of ${dev}:${ino} ${size} ${ctimeNs}`, () => digestsOf(path));
  return { input: { sizeBytes, open: fromByte => readChunks(path, fromByte) }, sizeBytes, text: undefined, ...sums };
};

/** Reads a file in chunks that share one buffer: a stream allocates each chunk, and V8 then collects its whole heap for every 16 MB. */
export async function* readChunks(path: string, fromByte = 0): AsyncGenerator<Uint8Array> {
  await using file = await open(path);
  const buffer = Buffer.allocUnsafeSlow(CHUNK_BYTES);
  for (let at = fromByte, size; (size = (await file.read(buffer, 0, CHUNK_BYTES, at)).bytesRead) > 0; at += size)
    yield buffer.subarray(0, size);
}
const digestsOf = async (path: string): Promise<Pick<ContentSource, 'sha256' | 'sha1' | 'md5'>> => {
  const hashes = ['sha256', 'sha1', 'md5'].map(name => createHash(name));
  for await (const chunk of readChunks(path)) for (const hash of hashes) hash.update(chunk);
  const [sha256 = '', sha1 = '', md5 = ''] = hashes.map(hash => hash.digest('hex'));
  return { sha256, sha1, md5 };
};

/** The content of a directory on the controller, as relative paths. Symlinks are replaced by what they point to, unless `follow` is false. */
interface ControllerTree {
  readonly files: readonly { readonly from: string; readonly to: string }[];
  readonly directories: readonly string[];
  readonly links: readonly { readonly target: string; readonly to: string }[];
}

const resolved = async (path: string): Promise<string> => textFromBytes(await realpath(path, 'buffer'));

/** Everything below `root`, sorted by name, what is right in a directory before what is below it. A symlink to one of its own parent directories stays a symlink. */
export const walkTree = async (root: string, follow = true): Promise<ControllerTree> => {
  const tree = { files: [] as { from: string; to: string }[], directories: [] as string[], links: [] as { target: string; to: string }[] };
  const into = async (directory: string, prefix: string, parents: readonly string[]): Promise<void> => {
    const entries = await readdir(directory, { withFileTypes: true, encoding: 'buffer' });
    entries.sort((a, b) => Number(a.isDirectory()) - Number(b.isDirectory()) || Buffer.compare(a.name, b.name));
    for (const entry of entries) {
      const name = textFromBytes(entry.name);
      const [from, to] = [join(directory, name), prefix + name];
      const link = entry.isSymbolicLink();
      const real = link ? await resolved(from).catch(() => undefined) : from;
      const what = link ? real !== undefined && (await stat(real)) : entry;
      if (link && (!follow || !what || real === undefined || parents.includes(real)))
        tree.links.push({ target: textFromBytes(await readlink(from, 'buffer')), to });
      else if (what && what.isDirectory()) {
        tree.directories.push(to);
        await into(real ?? from, `${to}/`, [...parents, await resolved(from)]);
      } else tree.files.push({ from, to });
    }
  };
  await into(root, '', [await resolved(root)]);
  return tree;
};

import { createHmac } from 'node:crypto';
import { closeSync, globSync, lstatSync, openSync, readdirSync, readlinkSync, readSync, realpathSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type ReadKind, type ReadListener, withReadListener } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';

/** Maps a digest of each input's name to a digest of its content. Names are hashed because a path may contain a secret. */
export type InputDigests = Readonly<Record<string, string>>;

interface Input {
  /** For messages. */
  readonly name: string;
  readonly digest: string;
}

/** Pipes and the kernel's files differ on every read. */
const VOLATILE = /^\/(?:proc|sys|dev(?!\/shm))\//;
/** Python and Git write these on their own. */
const IGNORED: ReadonlySet<string> = new Set(['__pycache__', '.git']);
const CHUNK_BYTES = 1 << 18;

/** Everything that planning reads on the controller, each as it was when it was first read. */
export class Inputs {
  readonly #salt: string;
  readonly #planFile: string | undefined;
  readonly #inputs = new Map<string, Input>();
  /** Size and times of the files whose content is recorded, by path. */
  readonly #stamps = new Map<string, string>();
  readonly #seen = new Set<string>();

  /** `planFile` is no input, even where its directory is one. */
  constructor(salt: string, planFile: string | undefined) {
    this.#salt = salt;
    this.#planFile = planFile === undefined ? undefined : resolve(planFile);
  }

  record<T>(work: () => T): T {
    return withReadListener((kind, path) => this.#add(kind, resolve(path), []), work);
  }
  /** An input that is not a file. */
  addValue(name: string, value: string): void {
    this.#inputs.set(this.#digest(`value ${name}`), { name, digest: this.#digest(value) });
  }
  addPaths(name: string, paths: readonly string[]): void {
    this.addValue(name, this.#relevant([...new Set(paths)]).join('\0'));
  }

  get digests(): InputDigests {
    return Object.fromEntries([...this.#inputs].map(([key, { digest }]) => [key, digest]));
  }

  /** An input that only one side read needs no comparison: the two diverged at an input that both read, even if it was a missing file. */
  changedSince(planned: InputDigests): readonly string[] {
    const changed = [...this.#inputs].filter(([key, { digest }]) => (planned[key] ?? digest) !== digest);
    return [...new Set(changed.map(([, { name }]) => name))];
  }

  /** Whether a file is no longer what was recorded. */
  hasChanged(path: string): boolean {
    const stamp = this.#stamps.get(path);
    if (stamp === undefined || stamp === stampOf(path)) return false;
    return this.#inputs.get(this.#digest(`content ${path}`))?.digest !== this.#digestOf('content', path);
  }

  /**
   * For the run: rejects a file that is not an input of the plan and changed between the plan and the run. Later changes may be the run's
   * own.
   */
  rejectUnplannedChanges(planned: InputDigests, madeAt: string): ReadListener {
    const [fromMs, toMs] = [Date.parse(madeAt), Date.now()];
    return (kind, given) => {
      const path = resolve(given);
      if (kind !== 'content' || VOLATILE.test(path) || this.#digest(`content ${path}`) in planned) return;
      const found = attempt(() => statSync(path));
      if (typeof found !== 'string' && found.isFile() && found.ctimeMs > fromMs && found.ctimeMs < toMs)
        throw new KplayError('E_PLAN', `not as planned: ${path} has changed since the plan was made`, {
          hint: 'the task was not run; run kplay plan again to see the remaining changes',
        });
    };
  }

  /** `parents`: the real paths of the directories above, as a link may lead back to one. */
  #add(kind: ReadKind, path: string, parents: readonly string[]): void {
    const read = `${kind} ${path}`;
    if (this.#seen.has(read) || path === this.#planFile || VOLATILE.test(path)) return;
    this.#seen.add(read);
    if (kind === 'tree') return this.#addTree(path, parents);
    if (kind === 'content') this.#stamps.set(path, stampOf(path));
    this.#inputs.set(this.#digest(read), { name: path, digest: this.#digestOf(kind, path) });
  }
  #addTree(path: string, parents: readonly string[]): void {
    if (attempt(() => statSync(path).isDirectory()) !== true) return this.#add('content', path, parents);
    const real = realpathSync(path);
    if (parents.includes(real)) return;
    this.#add('content', path, parents);
    this.#add('listing', path, parents);
    for (const child of this.#children(path)) this.#add('tree', child, [...parents, real]);
  }
  #children(directory: string): readonly string[] {
    const names = attempt(() => readdirSync(directory));
    return typeof names === 'string' ? [] : this.#relevant(names.filter(name => !IGNORED.has(name)).map(name => join(directory, name)));
  }
  #relevant(paths: readonly string[]): readonly string[] {
    return paths.filter(path => path !== this.#planFile).toSorted();
  }

  #digestOf(kind: Exclude<ReadKind, 'tree'>, path: string): string {
    if (kind === 'glob') return this.#digest(this.#relevant(globSync(path)).join('\0'));
    if (kind === 'listing') return this.#digest(this.#children(path).join('\0'));
    return this.#digest(entryOf(path) + (kind === 'content' ? attempt(() => this.#contentOf(path)) : ''));
  }
  #contentOf(path: string): string {
    const found = statSync(path);
    if (!found.isFile()) return '';
    const hmac = createHmac('sha256', this.#salt);
    const buffer = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, found.size + 1));
    const file = openSync(path, 'r');
    try {
      for (let size; (size = readSync(file, buffer)) > 0;) hmac.update(buffer.subarray(0, size));
    } finally {
      closeSync(file);
    }
    // `mode: preserve` copies the mode.
    return `${found.mode} ${hmac.digest('hex')}`;
  }
  #digest(text: string): string {
    return createHmac('sha256', this.#salt).update(text).digest('base64url').slice(0, 16);
  }
}

const FILE_TYPE_BITS = 0o170000;
const entryOf = (path: string): string =>
  JSON.stringify([
    attempt(() => statSync(path).mode & FILE_TYPE_BITS),
    attempt(() => lstatSync(path).isSymbolicLink() && readlinkSync(path)),
  ]);
const stampOf = (path: string): string =>
  attempt(() => {
    const { ino, size, ctimeNs } = statSync(path, { bigint: true });
    return `${ino} ${size} ${ctimeNs}`;
  });

/** An unreadable path is a state like any other, represented by the error code. The real read reports the error. */
const attempt = <T>(read: () => T): T | string => {
  try {
    return read();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    return code;
  }
};

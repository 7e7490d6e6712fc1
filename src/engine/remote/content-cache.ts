import { gzipSync } from 'node:zlib';

/** Hosts run in lockstep, so the most recent entries are the ones needed again. */
const MAX_KEPT = 32;
/** Smaller contents are hashed as fast as they are looked up. Larger ones would fill memory and block all hosts during compression. */
const SHARED_BYTES = { least: 4 << 10, most: 2 << 20 };
/** Smaller contents are transferred in less time than a host needs to start gzip. */
const MIN_GZIPPED_BYTES = 32 << 10;

interface Kept {
  readonly bytes: Uint8Array;
  readonly make: unknown;
  readonly made: unknown;
}

/**
 * Caches digests and compressed forms of contents that several tasks or hosts use. Entries are keyed by the bytes, so they never go stale.
 */
export class ContentCache {
  readonly #kept: Kept[] = [];

  /** `make(bytes)`, cached. */
  readonly shared = <T>(bytes: Uint8Array, make: (bytes: Uint8Array) => T): T => {
    if (bytes.length < SHARED_BYTES.least || bytes.length > SHARED_BYTES.most) return make(bytes);
    const isIt = (kept: Kept): boolean =>
      kept.make === make && kept.bytes.length === bytes.length && Buffer.compare(kept.bytes, bytes) === 0;
    const known = this.#kept.find(isIt);
    if (known) return known.made as T;
    const made = make(bytes);
    this.#kept.unshift({ bytes, make, made });
    this.#kept.splice(MAX_KEPT);
    return made;
  };

  /** Undefined if compression is not worthwhile. */
  gzipped(bytes: Uint8Array): Uint8Array | undefined {
    return bytes.length < MIN_GZIPPED_BYTES || bytes.length > SHARED_BYTES.most ? undefined : this.shared(bytes, smaller);
  }
}

const smaller = (bytes: Uint8Array): Uint8Array | undefined => {
  const gzipped = gzipSync(bytes, { level: 1 });
  return gzipped.length < (bytes.length * 2) / 3 ? gzipped : undefined;
};

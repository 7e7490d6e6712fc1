import { gzipSync } from 'node:zlib';

/** Hosts go in step, so what is wanted again is what was wanted last. */
const MOST_KEPT = 32;
/** Of less, digests are made as fast as they are found; more would fill the memory, and hold up all hosts while it is compressed. */
const SHARED_BYTES = { least: 4 << 10, most: 2 << 20 };
/** Less arrives before a host has started gzip. */
const LEAST_GZIPPED_BYTES = 32 << 10;

interface Kept {
  readonly bytes: Uint8Array;
  readonly make: unknown;
  readonly made: unknown;
}

/** What is made of a content that several tasks or hosts want. It is found by the bytes themselves, so it is never out of date. */
export class ContentCache {
  readonly #kept: Kept[] = [];

  /** `make(bytes)`, or what it gave for equal ones. */
  readonly shared = <T>(bytes: Uint8Array, make: (bytes: Uint8Array) => T): T => {
    if (bytes.length < SHARED_BYTES.least || bytes.length > SHARED_BYTES.most) return make(bytes);
    const isIt = (kept: Kept): boolean =>
      kept.make === make && kept.bytes.length === bytes.length && Buffer.compare(kept.bytes, bytes) === 0;
    const known = this.#kept.find(isIt);
    if (known) return known.made as T;
    const made = make(bytes);
    this.#kept.unshift({ bytes, make, made });
    this.#kept.splice(MOST_KEPT);
    return made;
  };

  /** Undefined where that does not pay. */
  gzipped(bytes: Uint8Array): Uint8Array | undefined {
    return bytes.length < LEAST_GZIPPED_BYTES || bytes.length > SHARED_BYTES.most ? undefined : this.shared(bytes, smaller);
  }
}

const smaller = (bytes: Uint8Array): Uint8Array | undefined => {
  const gzipped = gzipSync(bytes, { level: 1 });
  return gzipped.length < (bytes.length * 2) / 3 ? gzipped : undefined;
};

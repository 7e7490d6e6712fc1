import { existsSync, readFileSync } from 'node:fs';
import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { parseJson } from '../../model/json.ts';
import { withoutCredentials } from './url-credentials.ts';
import { writeAtomically } from '../../model/files/replace-file.ts';

const ENTRY = z.strictObject({
  /** The requirement as it was when this was chosen; absent for what only others need. */
  wanted: z.string().optional(),
  version: z.string(),
  source: z.string(),
  commit: z.string().optional(),
  /** SHA-256 of all files (tree.ts). */
  digest: z.string(),
});
/** Earlier versions also wrote `url`, which repeats `source` with its login. */
const STORED_ENTRY = ENTRY.extend({ url: z.string().optional() });
const LOCK = z.strictObject({
  kplay_galaxy_lock: z.literal(1),
  roles: z.record(z.string(), STORED_ENTRY),
  collections: z.record(z.string(), STORED_ENTRY),
});

/** What was installed for one name. */
export type LockEntry = z.infer<typeof ENTRY>;
export type Entries = Readonly<Record<string, LockEntry>>;
/** What requirements came to the last time: the next installation, on any machine, gets the same. */
export interface Lock {
  readonly roles: Entries;
  readonly collections: Entries;
}
export const NO_LOCK: Lock = { roles: {}, collections: {} };

/** A requirement as `wanted` holds it. A new password or token does not make it another one. */
export const wantedKey = (parts: readonly string[]): string => JSON.stringify(parts.map(withoutCredentials));

/** The known fields alone, without credentials: the file goes into version control. */
const publicEntries = (entries: Entries): Entries =>
  Object.fromEntries(
    Object.entries(entries)
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, { wanted, version, source, commit, digest }]) => {
        const parts = z.array(z.string()).safeParse(parseJson(wanted ?? '')).data;
        const entry = { ...(parts && { wanted: wantedKey(parts) }), version, source: withoutCredentials(source) };
        return [name, { ...entry, ...(commit !== undefined && { commit }), digest }];
      }),
  );
const publicLock = ({ roles, collections }: Lock): Lock => ({ roles: publicEntries(roles), collections: publicEntries(collections) });

/** Fails with E_GALAXY where something is not what it was when it was locked; `label` is for the message. */
export const requireLockMatch = (label: string, got: LockEntry, locked: LockEntry | undefined): void => {
  if (!locked || got.digest === locked.digest) return;
  throw new KplayError('E_GALAXY', `${label} from ${got.source} does not match the lock file`, {
    detail: `locked: ${locked.digest}\nfound:  ${got.digest}`,
    hint: 'the content changed at the source; if you expect that, run with --upgrade to accept it',
  });
};

export const lockFileOf = (requirements: string): string => `${requirements.replace(/\.[^./]*$/, '')}.lock.json`;

export const readLock = (file: string): Lock => {
  if (!existsSync(file)) return NO_LOCK;
  const read = LOCK.safeParse(parseJson(readFileSync(file, 'utf8')));
  if (read.success) return publicLock(read.data);
  throw new KplayError('E_GALAXY', `${file} is not a valid kplay lock file`, {
    detail: z.prettifyError(read.error),
    hint: 'restore the file from version control, or remove it so that the next installation writes a new one',
  });
};

/** Writes it only where it says something new. */
export const writeLock = (file: string, lock: Lock): void => {
  const text = `${JSON.stringify({ kplay_galaxy_lock: 1, ...publicLock(lock) }, undefined, 2)}\n`;
  if (existsSync(file) && readFileSync(file, 'utf8') === text) return;
  try {
    writeAtomically(file, text);
  } catch (cause) {
    throw new KplayError('E_FILE', `the installation succeeded, but the lock file ${file} cannot be written`, { cause });
  }
};

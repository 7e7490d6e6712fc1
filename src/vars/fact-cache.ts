import { chmodSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeDirectory } from '../model/files/make-directory.ts';
import { fileAt } from '../model/file-at.ts';
import { fromJson, toJson } from '../value/json.ts';
import { VaultedText } from '../value/vaulted.ts';
import type { Value } from '../value/value.ts';
import type { Vars } from './layered.ts';

export interface FactCacheSettings {
  /** Made when the first facts are kept. */
  readonly folder: string;
  /** Stands before the host in a file's name. */
  readonly prefix: string;
  /** Older files do not count; 0: all do. */
  readonly maxAgeMs: number;
  readonly now: () => number;
  /** Told what cannot be read or written; the facts are then those of this run only. */
  readonly warn: (message: string) => void;
}

/**
 * Facts from run to run, a JSON file for each host, as Ansible's cache plugin `jsonfile` keeps them (ansible/plugins/cache/jsonfile.py): either may read what
 * the other wrote. What it gives comes from hosts: it is tainted, and nothing in it is decrypted.
 */
export class FactCache {
  readonly #settings: FactCacheSettings;
  #isWritable = true;
  constructor(settings: FactCacheSettings) {
    this.#settings = settings;
  }

  /** Nothing where there is no file, and with a warning where it is damaged: the facts are then gathered anew. */
  read(host: string): Vars {
    const { maxAgeMs, now, warn } = this.#settings;
    const file = this.#fileOf(host);
    const stat = file === undefined ? undefined : fileAt(file);
    if (file === undefined || !stat || (maxAgeMs > 0 && now() - stat.mtimeMs > maxAgeMs)) return new Map();
    try {
      const facts = fromJson(readFileSync(file, 'utf8'));
      if (facts instanceof Map) return new Map([...facts].map(([name, value]) => [String(name), value]));
      warn(`the cached facts of ${host} are passed over: ${file} is no mapping`);
    } catch (error) {
      warn(`the cached facts of ${host} are passed over: ${file} cannot be read: ${whyOf(error)}`);
    }
    return new Map();
  }

  /** Replaces the file in one step. What Vault encrypted is left out: it would be plain text on the disk, or a host's word for what to decrypt. */
  write(host: string, facts: Vars): void {
    const file = this.#fileOf(host);
    if (file === undefined || !this.#isWritable) return;
    const kept = new Map<Value, Value>([...facts].filter(([, value]) => !isSecret(value)));
    const { folder, warn } = this.#settings;
    const unfinished = join(folder, `.${process.pid}.new`);
    try {
      makeDirectory(folder);
      writeFileSync(unfinished, toJson(kept, { indent: 4, sortKeys: true }));
      chmodSync(unfinished, 0o644);
      renameSync(unfinished, file);
    } catch (error) {
      this.#isWritable = false;
      warn(`facts are kept for this run only: ${file} cannot be written: ${whyOf(error)}`);
    }
  }

  remove(host: string): void {
    const file = this.#fileOf(host);
    if (file !== undefined) rmSync(file, { force: true });
  }

  /** None for a host whose name is a path. */
  #fileOf(host: string): string | undefined {
    const { folder, prefix } = this.#settings;
    return host.includes('/') ? undefined : join(folder, prefix + host);
  }
}

const isSecret = (value: Value): boolean => {
  if (Array.isArray(value)) return value.some(isSecret);
  return value instanceof Map ? [...value.values()].some(isSecret) : value instanceof VaultedText;
};
const whyOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

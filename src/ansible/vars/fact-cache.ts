import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { withReadListener } from '../../model/files/reads.ts';
import { fileAt } from '../../model/files/file-at.ts';
import { fromJson, toJson } from '../value/json.ts';
import { VaultedText } from '../value/vaulted.ts';
import type { Value } from '../value/value.ts';
import type { Vars } from './layered.ts';
import { PRIVATE, writeAtomically } from '../../model/files/replace-file.ts';

export interface FactCacheSettings {
  /** Made when the first facts are kept. */
  readonly folder: string;
  /** Stands before the host in a file's name. */
  readonly prefix: string;
  /** Older files do not count; 0: all do. */
  readonly maxAgeMs: number;
  readonly now: () => number;
  /** Whether a text holds a secret. */
  readonly hasSecret: (text: string) => boolean;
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
  readonly #warnedOf = new Set<string>();
  constructor(settings: FactCacheSettings) {
    this.#settings = settings;
  }

  /** Nothing where there is no file, and with a warning where it is damaged: the facts are then gathered anew. */
  read(host: string): Vars {
    const { maxAgeMs, now, warn } = this.#settings;
    const file = this.#fileOf(host);
    // The cache is no input of a plan: other runs fill it.
    const stat =
      file === undefined
        ? undefined
        : withReadListener(
            () => undefined,
            () => fileAt(file),
          );
    if (file === undefined || !stat || (maxAgeMs > 0 && now() - stat.mtimeMs > maxAgeMs)) return new Map();
    try {
      const facts = fromJson(readFileSync(file, 'utf8'));
      if (facts instanceof Map) return new Map([...facts].map(([name, value]) => [String(name), value]));
      warn(`ignoring the cached facts of ${host}: ${file} is not a mapping`);
    } catch (error) {
      warn(`ignoring the cached facts of ${host}: ${file} cannot be read: ${whyOf(error)}`);
    }
    return new Map();
  }

  /** Replaces the file in one step. A fact with a secret in it is left out whole: redacted, a later run would take it for the real value. */
  write(host: string, facts: Vars): void {
    const file = this.#fileOf(host);
    if (file === undefined || !this.#isWritable) return;
    const kept = this.#withoutSecrets(facts);
    const { folder, warn } = this.#settings;
    try {
      makeDirectory(folder);
      // Not flushed: one fsync for each host would slow the run, and lost facts are gathered again.
      writeAtomically(file, toJson(kept, { indent: 4, sortKeys: true }), { mode: PRIVATE, flush: false });
    } catch (error) {
      this.#isWritable = false;
      warn(`facts are not cached for later runs: ${file} cannot be written: ${whyOf(error)}`);
    }
  }

  remove(host: string): void {
    const file = this.#fileOf(host);
    if (file !== undefined) rmSync(file, { force: true });
  }

  #withoutSecrets(facts: Vars): Map<Value, Value> {
    const { hasSecret, warn } = this.#settings;
    const kept = new Map<Value, Value>(facts);
    for (const [name, value] of facts) {
      if (!isSecret(value, hasSecret)) continue;
      kept.delete(name);
      // The module's own facts are incomplete now, so `gathering: smart` has to gather them again.
      if (name.startsWith('ansible_')) for (const mark of GATHERED) kept.delete(mark);
      if (!this.#warnedOf.has(name)) warn(`the fact ${name} contains a secret and is not cached: later runs must set or gather it again`);
      this.#warnedOf.add(name);
    }
    return kept;
  }

  /** None for a host whose name is a path. */
  #fileOf(host: string): string | undefined {
    const { folder, prefix } = this.#settings;
    return host.includes('/') ? undefined : join(folder, prefix + host);
  }
}

const GATHERED = ['module_setup', '_ansible_facts_gathered'];

const isSecret = (value: Value, hasSecret: (text: string) => boolean): boolean => {
  if (Array.isArray(value) || value instanceof Map) return [...value].some(item => isSecret(item, hasSecret));
  return value instanceof VaultedText || (value !== null && typeof value !== 'boolean' && hasSecret(String(value)));
};
const whyOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

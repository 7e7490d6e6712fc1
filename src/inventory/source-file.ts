import { accessSync, constants } from 'node:fs';
import { dirname } from 'node:path';
import { readFileSync } from '../model/files/reads.ts';
import { decodeIni, decodeText } from '../model/text/decode-text.ts';
import { KplayError } from '../model/errors.ts';
import type { Vault } from '../ansible/vault/vault.ts';
import type { YamlNode } from '../ansible/yaml/node.ts';
import { parseYaml } from '../ansible/yaml/parse.ts';
import type { Inventory, Origin } from './inventory.ts';

/** A file that several readers try: it is read, decrypted and parsed once. */
export class SourceFile {
  readonly origin: Origin;
  readonly #inventory: Inventory;
  readonly #vault: Vault;
  #bytes: Buffer | undefined;
  #yaml: YamlNode | KplayError | undefined;

  constructor(path: string, inventory: Inventory, vault: Vault) {
    this.origin = { file: path, folder: dirname(path) };
    this.#inventory = inventory;
    this.#vault = vault;
  }

  /** What the file says as INI. Throws E_FILE and E_VAULT. */
  get ini(): string {
    return decodeIni(this.#plain, this.origin.file);
  }

  /** Throws E_YAML too. */
  get yaml(): YamlNode {
    this.#yaml ??= this.#parse();
    if (this.#yaml instanceof KplayError) throw this.#yaml;
    return this.#yaml;
  }

  get #plain(): Buffer {
    return (this.#bytes ??= this.#vault.plain(readBytes(this.origin.file), this.origin.file));
  }
  #parse(): YamlNode | KplayError {
    try {
      return parseYaml(decodeText(this.#plain, this.origin.file), this.origin.file, {
        warn: ({ message, at }) => this.#inventory.warn(message, at),
        vault: this.#vault,
      });
    } catch (error) {
      if (error instanceof KplayError) return error;
      throw error;
    }
  }
}

const readBytes = (path: string): Buffer => {
  try {
    accessSync(path, constants.R_OK);
    return readFileSync(path);
  } catch (cause) {
    throw new KplayError('E_FILE', `cannot read the inventory ${path}`, { cause });
  }
};

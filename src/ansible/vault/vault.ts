import { isUtf8 } from 'node:buffer';
import { hash, randomBytes } from 'node:crypto';
import { KplayError } from '../../model/errors.ts';
import { place, type Source } from '../../model/source.ts';
import { decodeText } from '../../model/text/decode-text.ts';
import { deriveKeys, type Keys, seal, unseal } from './cipher.ts';
import { type Envelope, isVaulted, NotVault, readEnvelope, writeEnvelope } from './envelope.ts';

/** A password by its label (Ansible's vault id). */
export interface Secret {
  readonly label: string;
  readonly password: Uint8Array;
}
interface VaultOptions {
  /** Only a password of the same label is tried (Ansible's vault_id_match). */
  readonly match?: boolean;
}
/** What was encrypted: a whole file, by its path, or the place of a `!vault` in one. */
type EncryptedSource = string | Source;
interface Decrypted {
  readonly plaintext: Buffer;
  /** The label it bears, whichever password opened it. */
  readonly label: string;
  readonly secret: Secret;
}

const SALT_BYTES = 32;
const HOW_TO = 'give the password with --vault-password-file FILE, --vault-id LABEL@FILE or --ask-vault-pass';

/** The marks of UTF-8 and UTF-16. */
const MARKED = /^(?:\xef\xbb|\xff\xfe|\xfe\xff)/;

/** As Ansible Vault writes it: 80 columns, a newline at the end. A salt is made up unless there is one. */
export const encrypt = (plaintext: Uint8Array, { label, password }: Secret, salt: Uint8Array = randomBytes(SALT_BYTES)): string =>
  writeEnvelope({ label, salt: Buffer.from(salt), ...seal(plaintext, deriveKeys(password, salt)) });

export interface OpenedText {
  /** Of the ciphertext. */
  readonly digest: string;
  readonly text: string;
  readonly where: EncryptedSource;
}
/** Larger files are data to be copied, which nothing tells of. */
const MOST_WATCHED_BYTES = 1 << 20;

/** Decrypts with the passwords of a run: first those of the label that the text bears, then the others in their order. */
export class Vault {
  readonly secrets: readonly Secret[];
  readonly #opened = new Map<string, OpenedText>();
  readonly #watchers: ((opened: OpenedText) => void)[] = [];
  readonly #match: boolean;
  /** Keys are slow to derive, and the same text is read for every host. */
  readonly #keys = new Map<Secret, Map<string, Keys>>();
  constructor(secrets: readonly Secret[] = [], { match = false }: VaultOptions = {}) {
    this.secrets = secrets;
    this.#match = match;
  }

  /** Throws E_VAULT, which names the file or the place and never a password. */
  decrypt(encrypted: Uint8Array | string, where: EncryptedSource): Buffer {
    return this.open(encrypted, where).plaintext;
  }

  /** A file's bytes, decrypted if need be. */
  plain(bytes: Buffer, file: string): Buffer {
    return isVaulted(bytes) ? this.decrypt(bytes, file) : bytes;
  }
  text(bytes: Buffer, file: string): string {
    if (isVaulted(bytes)) return decodeText(this.decrypt(bytes, file), file);
    const text = decodeText(bytes, file);
    // An editor or a shell may have put a mark, an empty line or another encoding around it.
    return isVaulted(text.trimStart()) ? decodeText(this.decrypt(text, file), file) : text;
  }

  open(encrypted: Uint8Array | string, where: EncryptedSource): Decrypted {
    const envelope = parseEnvelope(encrypted, where);
    const { label } = envelope;
    const isIts = (secret: Secret): boolean => secret.label === label;
    const others = this.#match ? [] : this.secrets.filter(secret => !isIts(secret));
    for (const secret of [...this.secrets.filter(isIts), ...others]) {
      const plaintext = unseal(envelope, this.#keysOf(secret, envelope.salt));
      if (plaintext === undefined) continue;
      this.#tell(encrypted, plaintext, where);
      return { plaintext, label, secret };
    }
    throw this.#decryptionError(label, where);
  }

  /** Tells of each text that it has decrypted or will, once, so that it can be kept out of what is written. */
  watch(watcher: (opened: OpenedText) => void): void {
    for (const opened of this.#opened.values()) watcher(opened);
    this.#watchers.push(watcher);
  }
  #tell(encrypted: Uint8Array | string, plaintext: Buffer, where: EncryptedSource): void {
    if (plaintext.length > MOST_WATCHED_BYTES) return;
    const digest = hash('sha256', encrypted);
    if (this.#opened.has(digest) || !isUtf8(plaintext)) return;
    this.learn({ digest, text: plaintext.toString(), where });
  }
  /** Also of what another process of the run has decrypted. */
  learn(opened: OpenedText): void {
    if (this.#opened.has(opened.digest)) return;
    this.#opened.set(opened.digest, opened);
    for (const watcher of this.#watchers) watcher(opened);
  }

  #keysOf(secret: Secret, salt: Buffer): Keys {
    const known = this.#keys.get(secret) ?? new Map<string, Keys>();
    const name = salt.toString('latin1');
    const keys = known.get(name) ?? deriveKeys(secret.password, salt);
    this.#keys.set(secret, known.set(name, keys));
    return keys;
  }

  #decryptionError(label: string, where: EncryptedSource): KplayError {
    if (this.secrets.length === 0)
      return vaultError('Attempting to decrypt but no vault secrets found:', where, { hint: HOW_TO.replace('LABEL', label) });
    const isMarked = this.secrets.some(({ password }) => MARKED.test(Buffer.from(password.subarray(0, 2)).toString('latin1')));
    const labels = this.secrets.map(secret => secret.label).join(', ');
    return vaultError('Decryption failed (no vault secrets were found that could decrypt) on', where, {
      hint: isMarked
        ? 'a vault password starts with a byte order mark (BOM): save the password file as UTF-8 without a BOM'
        : `the data has the vault ID ${label}; passwords were given for ${labels}${this.#match ? ', and vault_id_match is on' : ''}`,
    });
  }
}

const parseEnvelope = (encrypted: Uint8Array | string, where: EncryptedSource): Envelope => {
  try {
    return readEnvelope(typeof encrypted === 'string' ? encrypted : Buffer.from(encrypted).toString('latin1'));
  } catch (error) {
    if (error instanceof NotVault) throw vaultError('there was a vault format error in', where, {}, `: ${error.message}`);
    throw error;
  }
};

const vaultError = (what: string, where: EncryptedSource, facts: { readonly hint?: string }, why = ''): KplayError =>
  typeof where === 'string'
    ? new KplayError('E_VAULT', `${what} ${where}${why}`, facts)
    : new KplayError('E_VAULT', `${what} ${place(where)}${why}`, { ...facts, at: where });

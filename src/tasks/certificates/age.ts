import { createWriteStream } from 'node:fs';
import { chmod, rename, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { ReadableStream } from 'node:stream/web';
import type * as Age from 'age-encryption';
import type * as z from 'zod';
import { createReadStream, stat } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import { argsOf, choice, list, optional, path, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';

const args = argsOf(() => ({
  src: path.describe('The input file on the controller.'),
  dest: path.describe('The output file, written with mode 0600. An existing file is replaced.'),
  state: choice('encrypted', 'decrypted').default('encrypted').describe('Whether to encrypt or decrypt.'),
  passphrase: optional(str).describe('The passphrase to encrypt or decrypt with. Set `no_log: true`.'),
  recipients: list.default([]).describe('The public keys (`age1…`) to encrypt to. The identity of any of them can decrypt.'),
  identity: optional(str).describe('The private key (`AGE-SECRET-KEY-1…`) to decrypt with. Set `no_log: true`.'),
})).superRefine(({ state, passphrase, recipients, identity }, context) => {
  const keys = state === 'encrypted' ? recipients.length : identity === undefined ? 0 : 1;
  if ((passphrase === undefined) === (keys === 0))
    context.addIssue(`${state} takes either a passphrase or ${state === 'encrypted' ? 'recipients' : 'an identity'}`);
});
type Args = z.output<typeof args>;

/** Works on streams, so that files may have any size. */
type Convert = (file: ReadableStream<Uint8Array>) => Promise<ReadableStream<Uint8Array>>;

/** The library is loaded on demand, as it would delay the start of every run. */
const converter = ({ state, passphrase, recipients, identity }: Args): Convert => {
  const { Decrypter, Encrypter } = createRequire(import.meta.url)('age-encryption') as typeof Age;
  if (state === 'encrypted') {
    const encrypter = new Encrypter();
    if (passphrase !== undefined) encrypter.setPassphrase(passphrase);
    for (const recipient of recipients) encrypter.addRecipient(recipient);
    return file => encrypter.encrypt(file);
  }
  const decrypter = new Decrypter();
  if (passphrase !== undefined) decrypter.addPassphrase(passphrase);
  if (identity !== undefined) decrypter.addIdentity(identity);
  return file => decrypter.decrypt(file);
};

/** Compatible with the age tool: https://age-encryption.org/v1 */
export const age = defineAction({
  name: 'age',
  summary: 'Encrypt or decrypt a file on the controller with age, using a passphrase or public keys.',
  args,
  async run(params, { check, signal }) {
    const { src, dest, state } = params;
    const found = await stat(src).catch(() => undefined);
    if (!found?.isFile()) throw new KplayError('E_FILE', `${src} is not a file on the controller`);
    if (check) return { changed: true, dest };
    const part = `${dest}.part`;
    try {
      const convert = converter(params);
      const converted = await convert(Readable.toWeb(createReadStream(src)));
      await pipeline(Readable.fromWeb(converted), createWriteStream(part, { mode: 0o600, flush: true }), { signal });
      await chmod(part, 0o600);
      await rename(part, dest);
    } catch (cause) {
      await rm(part, { force: true });
      signal.throwIfAborted();
      throw new KplayError('E_STATE', `${src} could not be ${state}: ${cause instanceof Error ? cause.message : String(cause)}`, {
        cause,
        ...(state === 'decrypted' && { hint: 'check that the passphrase or identity matches the one used for encryption' }),
      });
    }
    return { changed: true, dest, size: (await stat(dest)).size };
  },
});

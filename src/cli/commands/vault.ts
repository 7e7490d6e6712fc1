import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { KplayError } from '../../model/errors.ts';
import { shlexSplit } from '../../ansible/value/text/shlex.ts';
import { isVaulted } from '../../ansible/vault/envelope.ts';
import { encrypt, Vault } from '../../ansible/vault/vault.ts';
import type { editing, rekeying, vaultOutput } from '../../app/settings/definitions/commands.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import type { System } from '../../app/system.ts';
import { PRIVATE, replaceFile } from '../../model/files/replace-file.ts';
import { editInEditor, readInput, resolveLinks } from '../../app/vault/files.ts';
import { type StringFlags, encryptedStrings } from '../../app/vault/strings.ts';
import { secretForEncryption, secretForRekeying, vaultForDecryption } from '../../app/vault/passwords.ts';

type OutputFlags = ValuesOf<typeof vaultOutput.options>;

/** `kplay vault view`, in a pager if there is a terminal. */
export const viewVault = async (files: readonly string[], flags: Options, system: System): Promise<number> => {
  const vault = await vaultForDecryption(flags, system);
  for (const file of files) {
    const { plaintext } = decryptFile(vault, file);
    if (system.stdout.isTTY) showInPager(plaintext, system);
    else system.stdout.write(plaintext.at(-1) === 0x0a ? plaintext : Buffer.concat([plaintext, Buffer.from('\n')]));
  }
  return 0;
};
const showInPager = (text: Buffer, { env, stdout }: System): void => {
  const pager = env['PAGER'] || 'less';
  const { status, error } = spawnSync(pager, {
    shell: true,
    input: text,
    stdio: ['pipe', 'inherit', 'inherit'],
    env: { LESS: 'FRSX', ...env },
  });
  if (error !== undefined || status === 127) stdout.write(text);
};

/** `kplay vault decrypt`. */
export const decryptFiles = async (files: readonly string[], flags: Options & OutputFlags, system: System): Promise<number> => {
  const output = outputForOneFile(files, flags);
  const vault = await vaultForDecryption(flags, system);
  for (const name of orStdin(files, 'ciphertext', system)) {
    const file = resolveLinks(name, system.cwd);
    writeOutput(decryptFile(vault, file).plaintext, output ?? file, system);
  }
  return reportSuccess('Decryption', system);
};

/** `kplay vault encrypt`. */
export const encryptFiles = async (files: readonly string[], flags: Options & OutputFlags, system: System): Promise<number> => {
  const output = outputForOneFile(files, flags);
  const secret = await secretForEncryption(flags, system);
  for (const name of orStdin(files, 'plaintext', system)) {
    const file = resolveLinks(name, system.cwd);
    const plaintext = readInput(file);
    if (isVaulted(plaintext)) throw new KplayError('E_VAULT', `input is already encrypted: ${file}`);
    writeOutput(encrypt(plaintext, secret), output ?? file, system);
  }
  return reportSuccess('Encryption', system);
};

/** `kplay vault encrypt_string`. */
export const encryptStrings = async (
  texts: readonly string[],
  flags: Options & StringFlags & OutputFlags,
  system: System,
): Promise<number> => {
  const secret = await secretForEncryption(flags, system);
  writeOutput(await encryptedStrings(texts, flags, secret, system), flags.output ?? '-', system);
  return reportSuccess('Encryption', system);
};

/** `kplay vault create`. */
export const createVault = async (name: string, flags: Options & ValuesOf<typeof editing.options>, system: System): Promise<number> => {
  const secret = await secretForEncryption(flags, system);
  if (!system.stdout.isTTY && flags.skipTtyCheck !== true) throw new KplayError('E_USAGE', 'not a tty, editor cannot be opened');
  const file = resolve(system.cwd, name);
  if (existsSync(file)) throw new KplayError('E_FILE', `${file} exists, please use 'edit' instead`);
  const text = await editInEditor(Buffer.alloc(0), file, editorOf(system));
  makeDirectory(dirname(file));
  replaceFile(file, encrypt(text, secret), PRIVATE);
  return 0;
};

/** `kplay vault edit`: encrypts with the same label and password as before. A file that was not changed is not written. */
export const editVaults = async (files: readonly string[], flags: Options, system: System): Promise<number> => {
  const vault = await vaultForDecryption(flags, system);
  for (const name of files) {
    const file = resolveLinks(name, system.cwd);
    const { plaintext, label, secret } = decryptFile(vault, file);
    const text = await editInEditor(plaintext, file, editorOf(system));
    if (!text.equals(plaintext)) replaceFile(file, encrypt(text, { ...secret, label }), 'old');
  }
  return 0;
};

/** `kplay vault rekey`. */
export const rekeyVaults = async (
  files: readonly string[],
  flags: Options & ValuesOf<typeof rekeying.options>,
  system: System,
): Promise<number> => {
  const vault = await vaultForDecryption(flags, system);
  const secret = await secretForRekeying(flags, system);
  // All are decrypted before the first is written, so that a wrong password never leaves files with different passwords.
  const all = files.map(name => resolveLinks(name, system.cwd)).map(file => ({ file, plaintext: decryptFile(vault, file).plaintext }));
  for (const { file, plaintext } of all) replaceFile(file, encrypt(plaintext, secret), 'old');
  system.stderr.write('Rekey successful\n');
  return 0;
};

const decryptFile = (vault: Vault, file: string): ReturnType<Vault['open']> => vault.open(readInput(file), file);

const orStdin = (files: readonly string[], what: string, { stderr }: System): readonly string[] => {
  if (files.length > 0) return files;
  if (process.stdin.isTTY) stderr.write(`Reading ${what} input from stdin\n`);
  return ['-'];
};
const outputForOneFile = (files: readonly string[], { output }: OutputFlags): string | undefined => {
  if (output !== undefined && files.length > 1)
    throw new KplayError('E_USAGE', 'At most one input file may be used with the --output option');
  return output;
};

const writeOutput = (content: Uint8Array | string, to: string, { cwd, stdout }: System): void => {
  if (to === '-') stdout.write(content);
  else replaceFile(resolve(cwd, to), content, PRIVATE);
};
const reportSuccess = (what: string, { stdout, stderr }: System): number => {
  if (stdout.isTTY) stderr.write(`${what} successful\n`);
  return 0;
};

const editorOf = ({ env }: System): readonly string[] =>
  shlexSplit(env['ANSIBLE_EDITOR'] || env['EDITOR'] || 'vi', { comments: true, code: 'E_USAGE' });

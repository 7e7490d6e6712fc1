import { KplayError } from '../../model/errors.ts';
import { DEFAULT_LABEL, isVaulted } from '../../ansible/vault/envelope.ts';
import { type Secret, Vault } from '../../ansible/vault/vault.ts';
import type { Config } from './config.ts';
import type { Options } from './definitions/index.ts';
import { declineInDaemon, readSecret, trimLineEnds } from '../input/password.ts';
import { expandPath } from './value-types.ts';
import type { System, Terminal } from '../system.ts';

/** Where a password comes from: a file or program (absolute path), or the user. */
interface PasswordSource {
  readonly label: string;
  readonly from: { readonly file: string } | Question;
}
/** Worded exactly like Ansible's prompts, because scripts match on them. */
interface Question {
  readonly once: string;
  readonly twice: readonly [string, string];
}

/** In Ansible's order: vault ids of the config, then of the command line, password files, and last the user. */
export const passwordSources = (flags: Options, config: Config, cwd: string): readonly PasswordSource[] => {
  const files = [...(flags.vaultPasswordFiles ?? []), ...(config.vaultPasswordFiles ?? [])];
  return [
    ...[...(config.vaultIds ?? []), ...(flags.vaultIds ?? [])].map(identity => identitySource(identity, cwd)),
    ...files.map((file): PasswordSource => ({ label: DEFAULT_LABEL, from: { file } })),
    ...((flags.askVaultPass ?? config.askVaultPass === true) ? [ASK_FOR_PASSWORD] : []),
  ];
};
/** For `--ask-vault-pass`, and for when a password is needed and no source is given. */
export const ASK_FOR_PASSWORD: PasswordSource = {
  label: DEFAULT_LABEL,
  from: { once: 'Vault password: ', twice: ['New Vault password: ', 'Confirm New Vault password: '] },
};
const questionFor = (label: string): Question => ({
  once: `Vault password (${label}): `,
  twice: [`New vault password (${label}): `, `Confirm new vault password (${label}): `],
});

/** `LABEL@FILE`, `LABEL@prompt`, `FILE` or `prompt`. Fails with E_USAGE. */
const identitySource = (identity: string, cwd: string): PasswordSource => {
  const [, label = DEFAULT_LABEL, from = ''] = /^(?:([^@]*)@)?(.*)$/s.exec(identity) ?? [];
  if (label === '' || label.includes(';'))
    throw new KplayError('E_USAGE', `'${identity}' is not a valid vault id: its label is empty or contains a ;`, {
      hint: 'use LABEL@FILE',
    });
  return { label, from: from === 'prompt' ? questionFor(label) : { file: expandPath(from, cwd) } };
};

/** For all commands but `kplay vault`. */
export const openVault = async (flags: Options, config: Config, system: System): Promise<Vault> =>
  new Vault(await readSecrets(passwordSources(flags, config, system.cwd), system), { match: config.vaultIdMatch ?? false });

/**
 * Reads all passwords. As in Ansible, a file that cannot be read is only a warning if there is another password, and a password file may be
 * encrypted with a password that came before it. The user is asked twice for a `fresh` password.
 */
export const readSecrets = async (sources: readonly PasswordSource[], system: System, fresh = false): Promise<readonly Secret[]> => {
  declineInDaemon(system, passwordFilesOf(sources));
  const { stderr, terminal } = system;
  const secrets: Secret[] = [];
  const failures: KplayError[] = [];
  for (const { label, from } of sources) {
    try {
      const password = 'file' in from ? readFromFile(from.file, label, new Vault(secrets)) : await askForPassword(from, terminal, fresh);
      secrets.push({ label, password });
    } catch (error) {
      if (!(error instanceof KplayError) || !('file' in from)) throw error;
      failures.push(error);
    }
  }
  const last = failures.at(-1);
  if (last && secrets.length === 0) throw last;
  for (const { message } of failures) stderr.write(`[WARNING]: ${message}\n`);
  return secrets;
};

/** A script named `…-client` receives the vault ID. */
const readFromFile = (file: string, label: string, vault: Vault): Buffer => {
  const isClient = /-client(?:\.[^./]*)?$/.test(file);
  const secret = readSecret(file, isClient ? ['--vault-id', label] : []);
  return isVaulted(secret) ? trimLineEnds(vault.decrypt(secret, file)) : secret;
};

const askForPassword = async ({ once, twice }: Question, terminal: Terminal, fresh: boolean): Promise<Buffer> => {
  const first = await terminal.ask(fresh ? twice[0] : once, true);
  const second = fresh ? await terminal.ask(twice[1], true) : first;
  if (first.trim() === '') throw new KplayError('E_USAGE', 'the vault password is empty');
  if (first !== second) throw new KplayError('E_USAGE', 'the vault passwords do not match');
  return Buffer.from(first.trim());
};

/** The password files among the sources, to check their permissions. */
export const passwordFilesOf = (sources: readonly PasswordSource[]): readonly string[] =>
  sources.flatMap(({ from }) => ('file' in from ? [from.file] : []));

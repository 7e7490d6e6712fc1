import { KplayError } from '../../model/errors.ts';
import { type Secret, Vault } from '../../ansible/vault/vault.ts';
import { type Config, loadConfig } from '../settings/config.ts';
import type { rekeying } from '../settings/definitions/commands.ts';
import type { Options } from '../settings/definitions/index.ts';
import type { ValuesOf } from '../settings/option.ts';
import type { System } from '../system.ts';
import { ASK_FOR_PASSWORD, readSecrets, passwordSources } from '../settings/vault-passwords.ts';

/** With all given passwords; the user is asked if there are none. */
export const vaultForDecryption = async (flags: Options, system: System): Promise<Vault> => {
  const config = await loadConfig(system.cwd, system.env);
  const sources = passwordSources(flags, config, system.cwd);
  return new Vault(await readSecrets(sources.length > 0 ? sources : [ASK_FOR_PASSWORD], system), { match: config.vaultIdMatch ?? false });
};

/** The only password, or the one with the label that was asked for. */
export const secretForEncryption = async (flags: Options, system: System): Promise<Secret> => {
  const config = await loadConfig(system.cwd, system.env);
  const label = flags.encryptVaultId ?? config.encryptVaultId;
  const secrets = await freshSecrets(flags, config, system);
  if (secrets.length > 1 && label === undefined)
    throw new KplayError('E_USAGE', `several vault IDs are available: ${labelsOf(secrets)}`, {
      hint: 'choose one with --encrypt-vault-id',
    });
  return secretOfLabel(secrets, label);
};

/** The new password of `kplay vault rekey`. */
export const secretForRekeying = async (flags: Options & ValuesOf<typeof rekeying.options>, system: System): Promise<Secret> => {
  const config = await loadConfig(system.cwd, system.env);
  const label = flags.encryptVaultId ?? config.encryptVaultId;
  const { vaultIds = [], ...rest } = config;
  const fresh = await freshSecrets(
    {
      ...(flags.newVaultId !== undefined && { vaultIds: [flags.newVaultId] }),
      ...(flags.newVaultPasswordFile !== undefined && { vaultPasswordFiles: [flags.newVaultPasswordFile] }),
      ...(flags.askVaultPass !== undefined && { askVaultPass: flags.askVaultPass }),
    },
    label === undefined ? rest : { ...rest, vaultIds },
    system,
  );
  return secretOfLabel(fresh, label);
};

const freshSecrets = async (flags: Options, config: Config, system: System): Promise<readonly Secret[]> => {
  const sources = passwordSources(flags, config, system.cwd);
  return await readSecrets(sources.length > 0 ? sources : [ASK_FOR_PASSWORD], system, true);
};
const secretOfLabel = (secrets: readonly Secret[], label: string | undefined): Secret => {
  const secret = label === undefined ? secrets[0] : secrets.find(one => one.label === label);
  if (secret) return secret;
  throw new KplayError('E_VAULT', `no password was given for the vault ID ${label}`, { hint: `available vault IDs: ${labelsOf(secrets)}` });
};
const labelsOf = (secrets: readonly Secret[]): string => secrets.map(({ label }) => label).join(', ');

import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import type { Options } from '../settings/definitions/index.ts';
import type { System } from '../system.ts';
import { secretForEncryption } from '../vault/passwords.ts';
import { toYamlValue } from '../vault/strings.ts';
import { type NewFile, requireNewFile } from './files.ts';

/** The group_vars file with a new, encrypted `platform_secret`. Asks for a vault password if no option or setting gives one. */
export const platformSecretFile = async (directory: string, group: string, flags: Options, system: System): Promise<NewFile> => {
  const path = join(directory, 'group_vars', `${group}.yml`);
  requireNewFile(path);
  const text = Buffer.from(randomBytes(24).toString('hex'));
  const variable = toYamlValue({ name: 'platform_secret', text }, await secretForEncryption(flags, system));
  return { path, text: `# The passwords of the platform's parts are derived from this secret.\n${variable}\n` };
};

/** The options with which a later run can decrypt it. Without options, the configuration has the password, or the user was asked. */
export const vaultOptions = ({ vaultIds = [], vaultPasswordFiles = [] }: Options, isConfigured: boolean): readonly string[] => {
  const given = [...vaultIds.flatMap(id => ['--vault-id', id]), ...vaultPasswordFiles.flatMap(file => ['--vault-password-file', file])];
  return given.length > 0 || isConfigured ? given : ['-J'];
};

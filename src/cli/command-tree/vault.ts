import * as command from '../../app/settings/definitions/commands.ts';
import { vaultPasswords } from '../../app/settings/definitions/hosts.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import { verbose } from '../../app/settings/definitions/output.ts';
import type { CommandDefinition } from '../command.ts';

const encrypting = [vaultPasswords, command.encryption, verbose];
const vault = (): Promise<typeof import('../commands/vault.ts')> => import('../commands/vault.ts');

export const VAULT_COMMANDS: readonly CommandDefinition[] = [
  {
    usage: 'create <file>',
    summary: 'create an encrypted file in $EDITOR',
    options: [...encrypting, command.editing],
    run: async (system, file: string, flags: Options) => (await vault()).createVault(file, flags, system),
  },
  {
    usage: 'edit <files...>',
    summary: 'edit encrypted files in $EDITOR',
    options: encrypting,
    run: async (system, files: string[], flags: Options) => (await vault()).editVaults(files, flags, system),
  },
  {
    usage: 'view <files...>',
    summary: 'print the content of encrypted files',
    options: [vaultPasswords, verbose],
    run: async (system, files: string[], flags: Options) => (await vault()).viewVault(files, flags, system),
  },
  {
    usage: 'encrypt [files...]',
    summary: 'encrypt files in place, or stdin',
    options: [command.vaultOutput, ...encrypting],
    run: async (system, files: string[], flags: Options) => (await vault()).encryptFiles(files, flags, system),
  },
  {
    usage: 'decrypt [files...]',
    summary: 'decrypt files in place, or stdin',
    options: [command.vaultOutput, vaultPasswords, verbose],
    run: async (system, files: string[], flags: Options) => (await vault()).decryptFiles(files, flags, system),
  },
  {
    usage: 'rekey <files...>',
    summary: 're-encrypt files with a new password',
    options: [...encrypting, command.rekeying],
    run: async (system, files: string[], flags: Options) => (await vault()).rekeyVaults(files, flags, system),
  },
  {
    usage: 'encrypt_string [texts...]',
    summary: 'encrypt strings, or stdin, as !vault values for a variables file',
    options: [command.vaultOutput, ...encrypting, command.stringEncryption],
    run: async (system, texts: string[], flags: Options) => (await vault()).encryptStrings(texts, flags, system),
  },
];

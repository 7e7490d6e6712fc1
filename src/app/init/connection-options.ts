import type { Layout } from '../../cluster/init/layout.ts';
import type { Finding } from '../../cluster/preflight/finding.ts';
import type { Reached } from './survey.ts';
import type { Options } from '../settings/definitions/index.ts';

/** The options that later runs need, as inventory variables. Passwords are never among them. */
export const connectionVariables = (flags: Options): Readonly<Record<string, string | undefined>> => ({
  ansible_connection: flags.connection,
  ansible_ssh_private_key_file: flags.privateKeyFile,
  ansible_ssh_common_args: flags.sshCommonArgs,
  ansible_ssh_extra_args: flags.sshExtraArgs,
  ansible_become_method: flags.becomeMethod,
  ansible_become_user: flags.becomeUser,
});

const needsBecomePassword = ({ becomeError }: Reached): boolean => becomeError?.hint?.includes('-K') === true;

/** More exact than preflight's check `root`, which only sees who the tasks run as. */
export const becomeFindings = ({ hosts }: Layout, reached: readonly Reached[]): readonly Finding[] =>
  reached.flatMap(({ becomeError }, i): readonly Finding[] => {
    if (becomeError === undefined) return [];
    const remedy = becomeError.hint ?? 'allow this user to run sudo, or log in as root';
    return [{ host: hosts[i]!.name, check: 'root', severity: 'error', message: becomeError.message, remedy }];
  });

/** The options that later runs need and an inventory must not or cannot hold. */
export const repeatedOptions = (flags: Options, reached: readonly Reached[]): readonly string[] => {
  const { askPass, passwordFile, askBecomePass, becomePasswordFile, timeoutMs } = flags;
  const asksBecome = askBecomePass === true || reached.some(needsBecomePassword);
  return [
    ...(askPass === true ? ['-k'] : []),
    ...(passwordFile === undefined ? [] : ['--connection-password-file', passwordFile]),
    ...(becomePasswordFile === undefined ? (asksBecome ? ['-K'] : []) : ['--become-password-file', becomePasswordFile]),
    ...(timeoutMs === undefined ? [] : ['-T', String(timeoutMs / 1000)]),
  ];
};

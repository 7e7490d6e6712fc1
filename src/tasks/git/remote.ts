import { joinLiteral, shellPath } from '../../hosts/shell/path.ts';
import { quote, raw, sh } from '../../hosts/shell/sh.ts';

/** How git reaches the repository. */
export interface Remote {
  readonly repo: string;
  readonly executable?: string | undefined;
  readonly key_file?: string | undefined;
  readonly ssh_opts?: string | undefined;
  readonly accept_hostkey: boolean;
  readonly accept_newhostkey: boolean;
}

/** The options of ssh that are not among those the user gives. */
const sshOptions = ({ ssh_opts = '', accept_hostkey, accept_newhostkey, key_file }: Remote): string => {
  const checked = /StrictHostKeyChecking=(no|accept-new)/.test(ssh_opts);
  return [
    ssh_opts,
    ...(accept_hostkey && !checked ? ['-o StrictHostKeyChecking=no'] : []),
    ...(accept_newhostkey && !checked ? ['-o StrictHostKeyChecking=accept-new'] : []),
    ...(ssh_opts.includes('BatchMode=yes') ? [] : ['-o BatchMode=yes']),
    ...(key_file === undefined ? [] : ['-o IdentitiesOnly=yes']),
  ].join(' ');
};

/**
 * Shell text that sets `repo`, a URL also for a directory of the host, and defines `git`, which asks nobody for a password and speaks English. Git runs the ssh
 * command in a shell, so that the key's path is quoted for that one.
 */
export const reachRemote = (remote: Remote): string => {
  const { repo, executable, key_file } = remote;
  const [, home = '', rest = ''] = /^(~[^/]*)?([^]*)$/.exec(repo) ?? [];
  const url = home === '' ? raw(quote(repo)) : shellPath(joinLiteral(home, rest));
  const key = key_file === undefined ? '' : `" -i '$(printf %s ${shellPath(key_file).text} | sed "s/'/'\\\\\\\\''/g")'"`;
  return `repo=${url.text}
case $repo in /*) repo=file://$repo ;; esac
program=${executable === undefined ? 'git' : shellPath(executable).text}
GIT_SSH_COMMAND="\${GIT_SSH:-\${GIT_SSH_COMMAND:-ssh}} \${GIT_SSH_OPTS-} "${sh`${sshOptions(remote)}`}${key}
GIT_TERMINAL_PROMPT=\${GIT_TERMINAL_PROMPT-0} LC_ALL=C LANGUAGE=
export GIT_SSH_COMMAND GIT_TERMINAL_PROMPT LC_ALL LANGUAGE
git() { command "$program" "$@" </dev/null; }`;
};

/** Text without the passwords of URLs in it. */
export const withoutPasswords = (text: string): string => text.replace(/(:\/\/[^/@:\s]*):[^/@\s]*@/g, '$1:********@');

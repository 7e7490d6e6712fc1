import { failureReason } from '../../../model/text/reason.ts';
import type { Become } from '../../../model/session.ts';
import { remoteShellCommand } from '../../shell/remote-shell.ts';
import { raw, sh } from '../../shell/sh.ts';
import { BECOME_FILES, PROFILE_FILES } from '../../shell/startup-files.ts';
import { NO_SCRIPT, withTerminal } from './terminal.ts';

/** Whether `exe` is the method's own program, rather than a wrapper or a command line such as `sudo su -`. */
const isStandard = ({ method, exe = method }: Become): boolean => /^\S*$/.test(exe) && exe.split('/').at(-1) === method;

/** Whether a profile or a wrapper runs before the shell starts. */
export const runsUnknownCode = (become: Become): boolean => {
  const asksLogin = become.method === 'sudo' ? /(?:^|\s)(?:-[A-Za-z]*i|--login|\S*\bsu\s)/ : /(?:^|\s)(?:-(?:\s|$)|-[A-Za-z]*l|--login)/;
  return !isStandard(become) || asksLogin.test(become.flags ?? '');
};

/** Removes one of sudo's options without a value, also from a group such as `-Hn`. */
const withoutOption = (flags: string, letter: string, long: string): string =>
  flags.replaceAll(/(?<=^|\s)(?:-[ABEHPSbikns]+|--[a-z-]+)(?=\s|$)/g, word => {
    if (word.startsWith('--')) return word === long ? '' : word;
    return word.replaceAll(letter, '').replace(/^-$/, '');
  });

/**
 * sudo or su with its arguments, as Ansible's plugins build them. sudo itself always gets `-S`, to read a password from stdin, and `-n` if there is none.
 * A wrapper gets only the flags that Ansible would give it. `prompt` is what sudo prints before it reads the password.
 */
export const becomePrefix = (become: Become, prompt?: string): string => {
  const { method, user, password, exe = method, flags = method === 'sudo' ? '-H -S -n' : '' } = become;
  if (method === 'su') return sh`${raw(exe)} ${raw(flags)} ${user}`;
  const interactive = withoutOption(flags, 'n', '--non-interactive');
  const own = `${withoutOption(interactive, 'S', '--stdin').trim()} ${password === undefined ? '-S -n' : '-S'}`;
  const given = password === undefined ? flags : interactive;
  const asks = password === undefined || prompt === undefined ? '' : sh` -p ${prompt}`;
  return sh`${raw(exe)} ${raw(isStandard(become) ? own : given)}${raw(asks)} -u ${user}`;
};

/** Quotes without backslashes, which fish reads differently once the word is quoted again. */
const nested = (text: string): string => `'${text.replaceAll("'", `'"'"'`)}'`;

/** `sudo -i` and `sudo -s` hand their command to a shell, with everything escaped except `$`. `$name` would be expanded there, but `$\{name\}` is not. */
const withBraces = (text: string): string => text.replaceAll(/\$(\$|\d|[A-Za-z_]\w*)/g, '$${$1}');

/** The command that starts the remote shell as another user. */
export const becomeCommand = (become: Become, prompt: string, marker: string, hasTerminal = false): string => {
  const files = runsUnknownCode(become) ? [...BECOME_FILES, ...PROFILE_FILES] : BECOME_FILES;
  const shell = `/bin/sh -c ${nested(withBraces(remoteShellCommand(marker, files)))}`;
  // su passes its command to the other user's shell, which need not be a POSIX shell. The same holds for the login user's.
  const line = `${becomePrefix(become, prompt)} ${become.method === 'su' ? `-c ${nested(`exec ${shell}`)}` : shell}`;
  const command = nested(isStandard(become) ? `exec ${line}` : line);
  return hasTerminal ? withTerminal(command) : sh`exec /bin/sh -c ${raw(command)}`;
};

/** Whether the password is read from stdin even if there is a terminal. */
export const readsPasswordFromStdin = (become: Become): boolean =>
  isStandard(become) || /\s(?:-[A-Za-z]*S|--stdin)/.test(becomePrefix(become));

/**
 * Whether the output of a failed attempt asks for a terminal: `requiretty`, or a password prompt that needs one. Translations keep one of
 * these words, or have the Russian, Japanese, Chinese or Korean for "terminal".
 */
export const needsTerminal = (output: string): boolean =>
  /\btty\b|terminal|askpass|\u0442\u0435\u0440\u043c\u0438\u043d\u0430\u043b|\u7aef\u672b|\u7ec8\u7aef|\u7d42\u7aef|\ud130\ubbf8\ub110/i.test(
    output.replaceAll(/^.*(?:stty|ttyname).*$/gm, ''),
  );

/**
 * Whether the output so far holds a password prompt. sudo prints ours as it is; sudo-rs wraps it and appends PAM's, in any language: `[sudo: OURS] Password: `.
 * We cannot choose that of su, but it ends in a colon in every language. A bare `sudo: ` is the beginning of a message.
 */
export const asksPassword = ({ method }: Become, prompt: string, printed: string): boolean =>
  method === 'sudo'
    ? printed.endsWith(prompt) || printed.includes(`${prompt}]`)
    : /\S(?<!^su|^sudo)[:\uff1a] ?$/.test(printed.slice(printed.lastIndexOf('\n') + 1));

/** The output without sudo's prompts, which explain no failure. */
export const withoutPrompts = (printed: string, prompt: string): string =>
  printed.replaceAll(prompt, '').replaceAll(/\[sudo: \] [^:\uff1a\n]*[:\uff1a] ?/g, '');

/** What sudo and sudo-rs print instead of another prompt when no attempt is left (`passwd_tries`). */
const NO_ATTEMPT_LEFT = /incorrect (?:password|authentication) attempt/i;
/** sudo and su name the password; sudo-rs reports "interactive authentication is required" or "Interaction is required". */
const PASSWORD_NEEDED = /password|Authentication failure|interact(?:ion|ive authentication)(?: is)? required/i;

/** Finds out from the output of sudo or su why it failed, and what to do. */
export const becomeFailure = (
  { method, user, password }: Become,
  output: string,
  isPasswordRefused: boolean,
): { message: string; hint?: string } => {
  if (isPasswordRefused || (password !== undefined && NO_ATTEMPT_LEFT.test(output)))
    return {
      message: `The become password for ${user} was not accepted.`,
      hint: 'Check the password from -K, --become-password-file or ansible_become_password.',
    };
  if (output.includes(NO_SCRIPT))
    return {
      message: `${method} to ${user} requires a terminal, and the host lacks the program script, which provides one.`,
      hint: 'Install script (util-linux, bsdutils or util-linux-script), or remove requiretty from sudoers.',
    };
  if (method === 'su' && /^su: .*terminal/im.test(output))
    return { message: `This host's su asks for passwords only on a terminal.`, hint: 'Use become_method: sudo, or log in as root.' };
  if (password === undefined && PASSWORD_NEEDED.test(output))
    return { message: `${method} to ${user} requires a password.`, hint: 'Provide the password with -K or ansible_become_password.' };
  const message = `${method} to ${user} failed: ${failureReason(output)}`;
  if (/I'm afraid I can't do that/.test(output))
    return { message, hint: `The host's sudoers must let the login user run commands as ${user}.` };
  // Both translate their messages, so a request for a password may not have been recognized.
  if (password === undefined && /^sudo(?:-rs)?: /m.test(output))
    return { message, hint: 'If sudo requires a password, provide it with -K or ansible_become_password.' };
  return { message };
};

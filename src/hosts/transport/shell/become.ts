import { failureReason } from '../../../model/text/reason.ts';
import type { Become } from '../../../model/session.ts';
import { remoteShellCommand } from '../../shell/remote-shell.ts';
import { raw, sh } from '../../shell/sh.ts';

/**
 * sudo or su with its arguments, as Ansible's plugins build them (default flags `-H -S -n`). If there is no password, sudo must not ask for one (`-n`), otherwise it
 * must read it from stdin (`-S`); `prompt` is what it prints before that. `flags` is shell text, like Ansible's become_flags.
 */
export const becomePrefix = ({ method, user, password, flags }: Become, prompt?: string): string => {
  if (method === 'su') return sh`su ${raw(flags ?? '')} ${user}`;
  const others = (flags ?? '-H').replaceAll(/(^|\s)(?:-n|-S|--non-interactive|--stdin)(?=\s|$)/g, '$1');
  const asks = password === undefined ? '-S -n' : prompt === undefined ? '-S' : sh`-S -p ${prompt}`;
  return sh`sudo ${raw(others)} ${raw(asks)} -u ${user}`;
};
/** The command that starts the remote shell as another user. */
export const becomeCommand = (become: Become, prompt: string, marker: string): string => {
  const end = become.method === 'su' ? '-c' : '-- /bin/sh -c';
  return sh`exec ${raw(becomePrefix(become, prompt))} ${raw(end)} ${remoteShellCommand(marker)}`;
};

/**
 * Whether the output so far holds a password prompt. sudo prints ours as it is; sudo-rs wraps it and appends PAM's, in any language: `[sudo: OURS] Password: `.
 * We cannot choose that of su, but it ends in a colon in every language.
 */
export const asksPassword = ({ method }: Become, prompt: string, printed: string): boolean =>
  method === 'sudo' ? printed.endsWith(prompt) || printed.includes(`${prompt}]`) : /\S[:\uff1a]\s?$/.test(printed);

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
  if (method === 'su' && /terminal/i.test(output))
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

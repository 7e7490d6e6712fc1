import type * as z from 'zod';
import { argsOf, bool, choice, float, int, list, optional, path, str } from '../arguments/args.ts';

export const userArgs = argsOf(() => ({
  name: str.describe('Name of the user.'),
  uid: optional(int).describe('UID of the user.'),
  non_unique: bool.default(false).describe('Allow a UID that another user already has.'),
  group: optional(str).describe('Primary group, by name or GID.'),
  groups: optional(list).describe('Supplementary groups. An empty list removes the user from all of them.'),
  append: bool.default(false).describe('Add the user to `groups` without removing other memberships.'),
  comment: optional(str).describe('Full name (GECOS).'),
  home: optional(path).describe('Home directory.'),
  create_home: bool.default(true).describe('Create the home directory if it is missing.'),
  move_home: bool.default(false).describe('Move the existing home directory to the new `home`.'),
  skeleton: optional(path).describe('Skeleton directory for a new home directory.'),
  umask: optional(str).describe('umask for a new home directory.'),
  shell: optional(path).describe('Login shell.'),
  system: bool.default(false).describe('Create a new user as a system account.'),
  password: optional(str).describe('Password hash in crypt(5) format, not the plaintext password.'),
  update_password: choice('always', 'on_create').default('always').describe('Whether to update the password of an existing user.'),
  password_lock: optional(bool).describe('Whether password login is locked.'),
  password_expire_min: optional(int).describe('Minimum number of days between password changes.'),
  password_expire_max: optional(int).describe('Maximum number of days between password changes.'),
  password_expire_warn: optional(int).describe('Days of warning before the password expires.'),
  password_expire_account_disable: optional(int).describe('Days after the password expires until the account is disabled.'),
  expires: optional(float).describe('Expiry time of the account, as a Unix timestamp. A negative value removes the expiry.'),
  state: choice('present', 'absent').default('present').describe('Desired state.'),
  remove: bool.default(false).describe('With absent: also remove the home directory.'),
  force: bool.default(false).describe('With absent: remove the user even if logged in. With `generate_ssh_key`: replace an existing key.'),
  generate_ssh_key: bool.default(false).describe('Generate an SSH key pair.'),
  ssh_key_bits: int.default(0).describe('Key size in bits; 0 uses the default of ssh-keygen.'),
  ssh_key_type: str.default('rsa').describe('Key type.'),
  ssh_key_file: optional(path).describe('Path of the key, relative to the home directory. Unset: .ssh/id_TYPE.'),
  ssh_key_passphrase: optional(str).describe('Passphrase of the key. Unset: no passphrase.'),
  ssh_key_comment: optional(str).describe('Comment in the key. Unset: ansible-generated on HOST.'),
  local: bool.default(false).describe('Use only /etc/passwd.'),
  uid_min: optional(int).describe('Minimum UID of a new user.'),
  uid_max: optional(int).describe('Maximum UID of a new user.'),
  seuser: optional(str).describe('SELinux user of the account.'),
  hidden: optional(bool).describe('No effect on Linux, as in Ansible: macOS only.'),
  login_class: optional(str).describe('No effect on Linux, as in Ansible: BSD only.'),
  profile: optional(str).describe('No effect on Linux, as in Ansible: Solaris only.'),
  authorization: optional(str).describe('No effect on Linux, as in Ansible: Solaris only.'),
  role: optional(str).describe('No effect on Linux, as in Ansible: Solaris only.'),
})).superRefine(({ local, umask, uid_min, uid_max }, context) => {
  for (const [key, value] of Object.entries({ umask, uid_min, uid_max }))
    if (local && value !== undefined) context.addIssue(`'${key}' can not be used with 'local'`);
});
export type UserArgs = z.output<typeof userArgs>;

/** What Ansible warns of before it does anything. */
export const userWarnings = ({ password = '', append, groups }: UserArgs): readonly string[] => [
  ...(append && groups === undefined
    ? [
        "'append' is set, but no 'groups' are specified. Use 'groups' for appending new groups.This will change to an error in Ansible 2.14.",
      ]
    : []),
  ...(password === '' || isHash(password)
    ? []
    : ["The input password appears not to have been hashed. The 'password' argument must be encrypted for this module to work properly."]),
];

/** Lengths of the last field of a hash, by what its first says that it is: MD5, SHA-256, SHA-512, yescrypt. */
const DIGITS: Readonly<Record<string, number>> = { 1: 22, 5: 43, 6: 86, y: 43 };
/** Whether crypt(5) can have made it, or it only closes the account. */
const isHash = (password: string): boolean => {
  if (['*', '!', '*************'].includes(password)) return true;
  const [, kind = '', ...rest] = password.split('$');
  const digest = rest.at(-1);
  return digest !== undefined && !/[:*!]/.test(password) && !/[^\w./=]|_/.test(digest) && digest.length === (DIGITS[kind] ?? digest.length);
};

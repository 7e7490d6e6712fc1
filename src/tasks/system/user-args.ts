import type * as z from 'zod';
import { argsOf, bool, choice, float, int, list, optional, path, str } from '../arguments/args.ts';

export const userArgs = argsOf(() => ({
  name: str.describe('The account.'),
  uid: optional(int).describe('Its number.'),
  non_unique: bool.default(false).describe('The number may be that of another account.'),
  group: optional(str).describe('Primary group, by name or number.'),
  groups: optional(list).describe('Further groups; an empty list takes the account out of all.'),
  append: bool.default(false).describe('Only add to `groups`.'),
  comment: optional(str).describe('Full name (GECOS).'),
  home: optional(path).describe('Home folder.'),
  create_home: bool.default(true).describe('Make the home folder where it is missing.'),
  move_home: bool.default(false).describe('Move the old home folder to a new `home`.'),
  skeleton: optional(path).describe('What a new home folder is copied from.'),
  umask: optional(str).describe('umask for a new home folder.'),
  shell: optional(path).describe('Login shell.'),
  system: bool.default(false).describe('A new account gets a number of the range for the system.'),
  password: optional(str).describe('Hash of the password, as crypt(5) makes it; never the password.'),
  update_password: choice('always', 'on_create').default('always').describe('Whether the password of an account that exists is changed.'),
  password_lock: optional(bool).describe('Whether logging in with the password is locked.'),
  password_expire_min: optional(int).describe('Least days between changes of the password.'),
  password_expire_max: optional(int).describe('Most days between changes of the password.'),
  password_expire_warn: optional(int).describe('Days of warning before that.'),
  password_expire_account_disable: optional(int).describe('Days after that until the account is disabled.'),
  expires: optional(float).describe('When the account expires, in seconds since 1970; negative for never.'),
  state: choice('present', 'absent').default('present').describe('Whether it exists.'),
  remove: bool.default(false).describe('With absent: remove the home folder too.'),
  force: bool.default(false).describe('With absent: though it is logged in. With generate_ssh_key: replace a key that is there.'),
  generate_ssh_key: bool.default(false).describe('Make a key pair.'),
  ssh_key_bits: int.default(0).describe('Size of the key; 0 leaves it to ssh-keygen.'),
  ssh_key_type: str.default('rsa').describe('Kind of key.'),
  ssh_key_file: optional(path).describe('File of the key; relative to the home folder. Unset: .ssh/id_TYPE.'),
  ssh_key_passphrase: optional(str).describe('Passphrase of the key. Unset: it has none.'),
  ssh_key_comment: optional(str).describe('Comment in the key. Unset: ansible-generated on HOST.'),
  local: bool.default(false).describe('Look only at /etc/passwd.'),
  uid_min: optional(int).describe('Least number of a new account.'),
  uid_max: optional(int).describe('Greatest number of a new account.'),
  seuser: optional(str).describe('SELinux user of a login.'),
  hidden: optional(bool).describe('For macOS; taken, and without effect.'),
  login_class: optional(str).describe('For BSD; taken, and without effect.'),
  profile: optional(str).describe('For Solaris; taken, and without effect.'),
  authorization: optional(str).describe('For Solaris; taken, and without effect.'),
  role: optional(str).describe('For Solaris; taken, and without effect.'),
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

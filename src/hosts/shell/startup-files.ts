import { raw, sh } from './sh.ts';

/*
 * Ansible starts a new session for every task, and runs sudo or su again. A long-lived shell is equal to a new one for as long as the files that were read
 * at its start are unchanged. The shell compares their modification times with its own start, with builtins only. `$_ke` is its home directory.
 */

/** What sshd and the login shell read for each session. Groups, limits and PAM's variables belong to the SSH connection, as with ControlPersist. */
export const SESSION_FILES: readonly string[] = [
  '"$_ke"/.bashrc "$_ke"/.bashrc.d/* "$_ke"/.zshenv "$_ke"/.ssh/environment "$_ke"/.ssh/rc',
  '/etc/bash.bashrc /etc/bashrc /etc/profile.d/* /etc/zsh/zshenv /etc/zshenv',
];

/** What sudo, su and their PAM modules read. A directory reveals a file that was moved there with an old modification time. */
export const BECOME_FILES: readonly string[] = [
  '/etc /etc/passwd /etc/shadow /etc/group /etc/nsswitch.conf /etc/login.defs /etc/environment /etc/default/locale /etc/locale.conf',
  '/etc/sudo.conf /etc/sudoers /etc/sudoers.d /etc/sudoers.d/* /etc/pam.d/su* /etc/pam.d/common-* /etc/pam.d/system-auth',
  '/etc/security /etc/security/limits.conf /etc/security/limits.d /etc/security/limits.d/* /etc/security/pam_env.conf /etc/security/group.conf',
  '"$_ke"/.pam_environment "$_ke"/.zshenv',
];

/** What a login shell reads in addition. */
export const PROFILE_FILES: readonly string[] = ['/etc/profile "$_ke"/.profile "$_ke"/.bash_profile', ...SESSION_FILES];

/** The status of a request that a stale shell did not run. No program can exit with it. */
export const STALE_STATUS = 256;

/**
 * Part of the remote shell's program. `_ku` succeeds while the files are unchanged. `_kd` is a file as old as the shell: the kernel dates an inode of
 * /proc when it is first opened, and descriptor 9 keeps it. `_ky` lists the files that existed at the start, with `+` for a date in the future. A file with
 * exactly the shell's date counts as changed, because some shells compare whole seconds.
 */
export const startupCheck = (files: readonly string[]): readonly string[] => [
  '_kd=; _ke=$HOME; if [ -r /proc/self/stat ]; then exec 9</proc/self/stat; [ /proc/$$/fd/9 -ef /proc/self/fd/9 ] && _kd=/proc/$$/fd/9; fi;',
  sh`_ku() { _kx=; [ -n "$_kd" ] || return 0; for _kk in ${raw(files.join(' '))}; do [ -e "$_kk" ] || continue; _kx=$_kx:$_kk;`,
  '[ "$_kd" -nt "$_kk" ] && continue; [ "$_kk" -nt "$_kd" ] && _kx=$_kx+ || _kx=$_kx=$1; done; [ "$_kx" = "$_ky" ]; };',
  '_ku start; _ky=$_kx;',
];

/** A test for scripts that do the work of several tasks: is the shell still equal to a new one? */
export const IS_SHELL_CURRENT = '{ [ -z "$_kd" ] || _ku; }';

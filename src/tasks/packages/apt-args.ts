import * as z from 'zod';
import { bool, choice, int, list, nonEmpty, optional, path, str } from '../arguments/args.ts';

const shape = {
  package: optional(list).describe('Packages: `name`, `name=1.2*` or `name>=1.2`. `*` with state latest upgrades all packages.'),
  state: choice('present', 'latest', 'absent', 'fixed')
    .default('present')
    .describe('Desired state. `latest` also upgrades; `fixed` installs and repairs broken dependencies.'),
  update_cache: optional(bool).describe('Update the package cache first. Does not count as a change if the task also manages packages.'),
  update_cache_retries: int.default(5).describe('Number of attempts to update the cache.'),
  update_cache_retry_max_delay: int.default(12).describe('Maximum delay between attempts, in seconds.'),
  cache_valid_time: int.default(0).describe('Update the cache only if it is older than this many seconds.'),
  upgrade: optional(choice('dist', 'full', 'no', 'safe', 'yes')).describe(
    'Upgrade installed packages; `dist` and `full` may also remove packages. Always uses apt-get, not aptitude.',
  ),
  deb: nonEmpty(path).describe("Path of a .deb file on the host, or a comma-separated list of paths. A URL needs Ansible's module."),
  purge: bool.default(false).describe('With absent: also remove configuration files.'),
  autoremove: bool.default(false).describe('Remove dependencies that are no longer needed.'),
  autoclean: bool.default(false).describe('Without packages: delete cached package files that can no longer be downloaded.'),
  clean: bool.default(false).describe('Delete all downloaded package files first.'),
  default_release: nonEmpty(str).describe('Prefer this release.'),
  install_recommends: optional(bool).describe(
    "Install recommended packages. Unset: the host's apt configuration decides, but not for `deb`.",
  ),
  only_upgrade: bool.default(false).describe('Only upgrade; skip packages that are not installed.'),
  fail_on_autoremove: bool.default(false).describe('Fail if a package would be removed.'),
  force: bool.default(false).describe('Pass --force-yes to apt-get. Not recommended.'),
  allow_unauthenticated: bool.default(false).describe('Allow unsigned packages.'),
  allow_downgrade: bool.default(false).describe('Allow downgrades.'),
  allow_change_held_packages: bool.default(false).describe('Allow changes to held packages.'),
  dpkg_options: str.default('force-confdef,force-confold').describe('Comma-separated dpkg options.'),
  policy_rc_d: optional(int).describe('Exit status of policy-rc.d during the task. 101 prevents services from starting.'),
  lock_timeout: int.default(60).describe('Seconds to wait for the apt lock.'),
  force_apt_get: bool.default(false).describe('No effect: kplay always uses apt-get, never aptitude.'),
};
interface Stated {
  readonly package?: readonly string[] | undefined;
  readonly deb?: string | undefined;
  readonly upgrade?: string | undefined;
  readonly state: string;
}
const consistent = (params: Stated, context: z.RefinementCtx): void => {
  const { package: names, deb, upgrade, state } = params;
  if ([names, deb, upgrade].filter(value => value !== undefined).length > 1)
    context.addIssue('parameters are mutually exclusive: deb|package|upgrade');
  if (deb !== undefined && state !== 'present') context.addIssue('deb only supports state=present');
  for (const name of names ?? []) if (name.split('=').length > 2) context.addIssue(`invalid package spec: ${name}`);
  if (state === 'latest' && names?.includes('*') === true && names.length > 1)
    context.addIssue('unable to install additional packages when upgrading all installed packages');
};
export const args = z.strictObject(shape).superRefine(consistent);
export const packageArgs = z
  .strictObject({
    ...shape,
    use: optional(str).describe("Ansible module of another package manager to use. Unset: the host's package manager."),
  })
  .superRefine(consistent);
export type AptArgs = z.output<typeof args>;

export const aptNeedsAnsible = (params: Readonly<Record<string, unknown>>): string | undefined => {
  const { deb, package: names = [] } = params as AptArgs;
  if (deb?.includes('://') === true) return 'a URL in deb';
  const pattern = names.find(name => name !== '*' && /^[^=>]*[*?[]/.test(name));
  return pattern && `the wildcard in the package name ${pattern}`;
};

import { LISTS_SCRIPT } from '../../hosts/probes/apt.ts';
import { sh } from '../../hosts/shell/sh.ts';
import type { AptArgs } from './apt-args.ts';
import type { AptPlan } from './apt-plan.ts';

const PRELUDE = `DEBIAN_FRONTEND=noninteractive DEBIAN_PRIORITY=critical LC_ALL=C LANG=C; export DEBIAN_FRONTEND DEBIAN_PRIORITY LC_ALL LANG
exec </dev/null`;
/**
 * Keeps services from starting: invoke-rc.d(8) asks policy-rc.d. If our shell was killed, the next call of our policy-rc.d restores the one that was there
 * before.
 */
const policyRcScript = (status: number): string => `rc_d=/usr/sbin/policy-rc.d
if [ -e $rc_d ] && ! grep -qF '$0.kplay' $rc_d; then mv $rc_d $rc_d.kplay || exit; fi
trap 'rm -f $rc_d; [ ! -e $rc_d.kplay ] || mv $rc_d.kplay $rc_d' EXIT
trap 'exit 143' HUP INT TERM PIPE
printf '#!/bin/sh\\nif [ -d /proc/%s ] && [ -e "%s" ]; then exit ${status}; fi\\nif [ -e "$0.kplay" ]; then mv "$0.kplay" "$0"; exec "$0" "$@"; fi\\nrm -f "$0"\\n' $$ "\${_kf:-/}\${_kf:+act}" >$rc_d && chmod 755 $rc_d || exit`;
/** Fetches the repositories' lists, again and again where that fails. */
export const updateListsScript = (
  params: Pick<AptArgs, 'update_cache_retries' | 'update_cache_retry_max_delay'>,
): string => sh`try=1 delay=1
until said=$(apt-get -q -o APT::Update::Error-Mode=any update 2>&1); do
[ $try -lt ${params.update_cache_retries} ] || { printf 'Failed to update apt cache after %s retries: %s\n' $try "$said" >&2; exit 100; }
[ $delay -le ${params.update_cache_retry_max_delay} ] || delay=${params.update_cache_retry_max_delay}
sleep $delay; try=$((try + 1)) delay=$((delay * 2))
done`;

/**
 * Fails, as Ansible does, where no package has the name: apt-get(8) would take it for a regular expression, a task or a file, or with a `-` or `+` at its end
 * for a package to remove or install.
 */
const checkNamesScript = (names: readonly string[]): string => sh`unknown=$(apt-cache pkgnames --all-names |
awk 'BEGIN { for (i = 1; i < ARGC; i++) wanted[ARGV[i]]; ARGC = 1 } { delete wanted[$0] } END { for (name in wanted) { print name; exit } }' ${names.map(name => name.replace(/:.*/s, ''))})
[ -z "$unknown" ] || { printf "No package matching '%s' is available\n" "$unknown" >&2; exit 100; }`;

export const aptScript = (params: AptArgs, { updatesLists, requiredNames, resumesDpkg, commands, manualNames }: AptPlan): string => {
  const dpkg = params.dpkg_options.split(',').map(option => `--${option}`);
  const common = [
    '-q',
    '-y',
    '-o',
    `DPkg::Lock::Timeout=${params.lock_timeout}`,
    ...dpkg.flatMap(option => ['-o', `Dpkg::Options::=${option}`]),
  ];
  return [
    PRELUDE,
    ...(updatesLists ? [updateListsScript(params)] : []),
    ...(requiredNames.length > 0 ? [checkNamesScript(requiredNames)] : []),
    ...(params.policy_rc_d === undefined ? [] : [policyRcScript(params.policy_rc_d)]),
    ...(resumesDpkg && commands.length > 0 ? [sh`dpkg ${dpkg} --configure -a`] : []),
    ...commands.map(([verb = '', ...targets]) => sh`apt-get ${verb} ${verb === 'clean' ? [] : common} ${targets} || exit`),
    ...(manualNames.length > 0 ? [sh`said=$(apt-mark manual ${manualNames} 2>&1) || { printf '%s\n' "$said" >&2; exit 100; }`] : []),
    `printf '\\0'`,
    LISTS_SCRIPT,
  ].join('\n');
};

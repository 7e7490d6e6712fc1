import { KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/module.ts';
import { type Clocks, clocks } from '../../hosts/probes/system/timezone.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { argsOf, choice, optional, str } from '../arguments/args.ts';
import { defineModule, differing } from '../arguments/define.ts';

const args = argsOf(() => ({
  name: optional(str).describe('The timezone, such as `Europe/Berlin`.'),
  hwclock: optional(choice('UTC', 'local')).describe('Whether the hardware clock uses UTC or local time. Requires systemd.'),
})).refine(({ name, hwclock }) => name !== undefined || hwclock !== undefined, {
  error: 'one of the following is required: hwclock, name',
});

/** Where no systemd keeps it: the file that programs read, the one that tells its name, and what the distribution makes of both. */
const setByFiles = (name: string): string => sh`set -e
if command -v setup-timezone >/dev/null 2>&1; then setup-timezone -z ${name}; else ln -sfn ${`/usr/share/zoneinfo/${name}`} /etc/localtime; fi
printf '%s\n' ${name} >/etc/timezone
if command -v dpkg-reconfigure >/dev/null 2>&1; then dpkg-reconfigure --frontend noninteractive tzdata; fi`;

/** community.general.timezone. */
export const timezone = defineModule<{ readonly clocks: Clocks }>()({
  name: 'timezone',
  collections: ['community.general'],
  summary: 'Set the timezone.',
  args,
  aliases: { rtc: 'hwclock' },
  reach: 'host',
  observe: ({ name = '' }) => ({ clocks: { kind: clocks, subject: name } }),
  analyze({ name, hwclock }, { clocks: { zone, hardware, keeper, isZone } }) {
    if (name !== undefined && !isZone)
      throw new KplayError('E_STATE', `given timezone "${name}" is not available`, {
        hint: 'timezones are files in /usr/share/zoneinfo, provided by the tzdata package',
      });
    if (hwclock !== undefined && keeper === 'files')
      throw new KplayError('E_STATE', 'hwclock can only be configured on hosts that run systemd');
    return differing({ name: zone, hwclock: hardware }, { name, hwclock });
  },
  act: (_params, { clocks: { keeper } }, changes) =>
    changes.map(({ key, after }) => {
      if (keeper === 'files') return { script: setByFiles(String(after)) };
      return {
        script:
          key === 'name'
            ? sh`timedatectl set-timezone ${String(after)}`
            : sh`timedatectl set-local-rtc ${after === 'local' ? 'yes' : 'no'}`,
      };
    }),
  result: (): Fields => ({}),
});

import { KplayError } from '../../../model/errors.ts';
import type { ProbeKind } from '../../../model/probe.ts';
import { sh } from '../../shell/sh.ts';

const ZONES = '/usr/share/zoneinfo';

/** A machine's clocks, and the zone that is asked for. */
export interface Clocks {
  /** `n/a` where the files that tell it contradict each other. */
  readonly zone: string;
  readonly hardware: 'UTC' | 'local';
  /** What keeps the zone. */
  readonly keeper: 'systemd' | 'files';
  readonly isZone: boolean;
}

/** The subject is a zone. */
export const clocks: ProbeKind<Clocks> = {
  name: 'timezone',
  looksAt: 'host',
  script: subjects => sh`told=$(LC_ALL=C timedatectl status 2>/dev/null) || told=
for zone in ${subjects}; do
link=$(readlink /etc/localtime) || ! cmp -s /etc/localtime ${`${ZONES}/`}"$zone" || link=${`${ZONES}/`}"$zone"
there=; [ -z "$zone" ] || [ ! -f ${`${ZONES}/`}"$zone" ] || there=1
printf '%s\0' "$told" "$(cat /etc/timezone 2>/dev/null)" "$link" "$there"
done`,
  parse(stdout, subjects) {
    const fields = stdout.toString().split('\0');
    return subjects.map((_, i): Clocks | Error => {
      const [told, file = '', link = '', there] = fields.slice(4 * i, 4 * i + 4);
      if (told === undefined || there === undefined) return new KplayError('E_PROBE', 'cannot read the timezone');
      const isZone = there !== '';
      const zone = /^\s*Time ?zone\s*:\s*(\S+)/m.exec(told)?.[1];
      const isLocal = /^\s*RTC in local TZ\s*:\s*yes/m.test(told);
      if (zone !== undefined) return { zone, hardware: isLocal ? 'local' : 'UTC', keeper: 'systemd', isZone };
      const linked = /\/zoneinfo\/(.*)/.exec(link)?.[1];
      const named = file.trim().split(/\s/)[0] || linked;
      return { zone: named !== undefined && named === linked ? named : 'n/a', hardware: 'UTC', keeper: 'files', isZone };
    });
  },
};

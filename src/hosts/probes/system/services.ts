import { KplayError } from '../../../model/errors.ts';
import type { ProbeKind } from '../../../model/probe.ts';
import { cached } from '../../shell/script-cache.ts';
import { raw, sh } from '../../shell/sh.ts';
import { systemctl } from '../unit.ts';

/** A service, as service_facts tells it. */
export interface Service {
  readonly name: string;
  readonly state: string;
  readonly source: 'sysv' | 'openrc' | 'systemd';
  readonly status?: string;
  readonly runlevels?: readonly string[] | null;
}

/** Units that are not loaded have to be asked for by name; a bare template has no state. */
const NOT_LOADED = String.raw`!isFile { if ($0 == "") isFile = 1; else loaded[$1]; next } !($1 in loaded) && $1 !~ /@\.service$/ { print $1 }`;
const SCRIPT = cached(sh`PATH=$PATH:/usr/sbin:/sbin LC_ALL=C; export LC_ALL
has() { command -v "$1" >/dev/null 2>&1; }
part() { printf '%s\0' "$1"; }
exec 2>/dev/null </dev/null
sysv= levels= openrc= units= files= idle= states=
if has chkconfig; then
  levels=$(chkconfig | grep '3:' | while read -r name rest; do service "$name" status </dev/null >&2; echo "$name $? $rest"; done)
elif has rc-status; then
  openrc=$(rc-status -a -s -m | grep '^ ' | tr -d '[]'); levels=$(rc-update show -v | grep '|')
elif has service; then sysv=$(service --status-all); fi
if has systemctl && { [ -e /run/systemd/system ] || [ "$(cat /proc/1/comm)" = systemd ]; }; then
${raw(systemctl('system'))}
  units=$(ctl list-units --no-legend --type service --all --plain)
  files=$(ctl list-unit-files --no-legend --type service --all)
  idle=$(printf '%s\n\n%s\n' "$units" "$files" | awk ${NOT_LOADED})
  [ -z "$idle" ] || states=$(ctl show -p ActiveState -- $idle | sed -n 's/^ActiveState=//p')
fi
for text in "$sysv" "$levels" "$openrc" "$units" "$files" "$idle" "$states"; do part "$text"; done`);

/** All services of a host. The subject is ignored. */
export const services: ProbeKind<readonly Service[]> = {
  name: 'services',
  looksAt: 'host',
  script: () => SCRIPT,
  parse(stdout, subjects) {
    const parts = stdout.toString().split('\0').map(linesOf);
    const found = parts.length === 8 ? read(parts) : new KplayError('E_PROBE', 'cannot list the services');
    return subjects.map(() => found);
  },
};
const linesOf = (text: string): readonly string[] => text.split('\n').filter(line => line.trim() !== '');
const wordsOf = (line: string): readonly string[] => line.trim().split(/\s+/);

const read = ([sysv = [], levels = [], openrc = [], ...systemd]: readonly (readonly string[])[]): readonly Service[] => [
  ...sysv.flatMap((line): Service[] => {
    const [, sign, name = ''] = /^\s*\[ ([+-]) \]\s+(.+)$/.exec(line) ?? [];
    return sign === undefined ? [] : [{ name, state: sign === '+' ? 'running' : 'stopped', source: 'sysv' }];
  }),
  ...(openrc.length > 0 ? openrcServices(openrc, levels) : levels.map(redHatService)),
  ...systemdServices(systemd),
];

/** `NAME EXIT-STATUS 0:off 1:off …`, of which the third level counts. */
const redHatService = (line: string): Service => {
  const [name = '', rc] = wordsOf(line);
  return { name, state: rc === '0' ? 'running' : 'stopped', status: /\b3:on\b/.test(line) ? 'enabled' : 'disabled', source: 'sysv' };
};

const openrcServices = (states: readonly string[], levels: readonly string[]): readonly Service[] => {
  const runlevels = new Map(
    levels.map(line => {
      const [name = '', told = ''] = line.split('|').map(part => part.trim());
      return [name, told === '' ? null : wordsOf(told)] as const;
    }),
  );
  return states.flatMap((line): Service[] => {
    const [name = '', state] = wordsOf(line);
    const known = runlevels.get(name);
    return state === undefined || known === undefined ? [] : [{ name, runlevels: known, state, source: 'openrc' }];
  });
};

/** What is wrong with a unit counts more than what its file says. */
const BAD = ['not-found', 'masked', 'failed'];

const systemdServices = ([units = [], files = [], idle = [], states = []]: readonly (readonly string[])[]): readonly Service[] => {
  const loaded = units.map((line): Service & { readonly status: string } => {
    const words = wordsOf(line);
    const [name = '', , active = '', sub] = words;
    const status = BAD.find(bad => words.slice(0, -1).includes(bad)) ?? active;
    return { name, state: sub === 'running' ? 'running' : 'stopped', status, source: 'systemd' };
  });
  const found = new Map(loaded.map(service => [service.name, service]));
  const idleStates = new Map(states.length === idle.length ? idle.map((name, i) => [name, states[i]]) : []);
  for (const [name = '', status = ''] of files.map(wordsOf)) {
    const seen = found.get(name) ?? { name, state: idleStates.get(name) ?? 'unknown', status, source: 'systemd' };
    found.set(name, BAD.includes(seen.status) ? seen : { ...seen, status });
  }
  return [...found.values()];
};

import type * as z from 'zod';
import { withoutCollection } from '../../model/builtin.ts';
import { KplayError } from '../../model/errors.ts';
import type { Change, Changes, Fields, Step } from '../../model/module.ts';
import { CONTROL, type InitScript, initScript, initScriptSubject } from '../../hosts/probes/init-script.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { shlexSplit } from '../../ansible/value/text/shlex.ts';
import { int, optional, str } from '../arguments/args.ts';
import { defineModule } from '../arguments/define.ts';
import { parseProgramOutput, programStep, shellCommand } from '../program.ts';
import { missingService, systemdArgs, systemdSettings, type UnitSeen } from './systemd.ts';

/** Of systemd's arguments, those that concern a single service; the others are for hosts without systemd. */
const args = systemdArgs.safeExtend({
  use: optional(str).describe(
    "`systemd` uses systemctl even if systemd is not running. Another module's name needs Ansible. Unset: detected on the host.",
  ),
  arguments: str.default('').describe('Extra arguments for an init script. Not used with systemd.'),
  pattern: optional(str).describe('Treat the service as running if a process matches this text. Not used with systemd.'),
  runlevel: str.default('default').describe("OpenRC's runlevel."),
  sleep: optional(int).describe('Seconds between stop and start during a restart. Not used with systemd.'),
});
type Args = z.output<typeof args>;

interface Seen extends UnitSeen {
  /** Unset where systemd runs. */
  readonly script: InitScript | undefined;
}

const managerOf = (use: unknown): string => withoutCollection(String(use ?? 'auto').toLowerCase());
const MANAGERS = ['auto', 'service', 'systemd', 'systemd_service', 'sysvinit', 'openrc'];

const UNUSED = ['pattern', 'runlevel', 'sleep', 'arguments'] as const;

/** What the script is to do; undefined where the service is as it should be. */
const verbOf = ({ state }: Args, { isRunning }: InitScript): string | undefined => {
  if (state === 'restarted') return 'restart';
  if (state === 'stopped') return isRunning === true ? 'stop' : undefined;
  if (state === undefined) return undefined;
  return isRunning !== true ? 'start' : state === 'reloaded' ? 'reload' : undefined;
};

const changesFor = (wanted: Args, script: InitScript): Changes => {
  const { name = '', enabled, state } = wanted;
  if (enabled === undefined && state === undefined) throw new KplayError('E_ARGS', 'one of the following is required: state, enabled');
  if (script.manager === undefined) throw missingService(name);
  if (state !== undefined && script.isRunning === undefined)
    throw new KplayError('E_STATE', 'failed determining service state, possible typo of service name?');
  const changes: Change[] = [];
  if (enabled !== undefined && enabled !== script.runsOnBoot) changes.push({ key: 'enabled', before: script.runsOnBoot, after: enabled });
  const isChanged = verbOf(wanted, script) !== undefined;
  if (isChanged) changes.push({ key: 'state', before: script.isRunning === true ? 'started' : 'stopped', after: state ?? null });
  return changes;
};

const enabling = ({ name = '', enabled, runlevel }: Args, { manager }: InitScript): string => {
  switch (manager) {
    case 'openrc':
      return sh`rc-update ${enabled ? 'add' : 'delete'} ${name} ${runlevel}`;
    case 'chkconfig':
      return sh`chkconfig ${name} ${enabled ? 'on' : 'off'}`;
    case 'insserv':
      return sh`insserv ${enabled ? [] : ['-r']} ${name}`;
    default: {
      const links = sh`set -- /etc/rc?.d/K??${name}; [ -L "$1" ] || update-rc.d ${name} defaults`;
      return `${enabled ? `${links}\n` : ''}${sh`update-rc.d ${name} ${enabled ? 'enable' : 'disable'}`}`;
    }
  }
};
/** Not every script knows `restart`. */
const restarting = ({ name = '', arguments: more, sleep }: Args, { manager }: InitScript): string =>
  manager === 'openrc'
    ? sh`control ${name} restart ${shlexSplit(more)}`
    : sh`control ${name} stop ${shlexSplit(more)} || :
sleep ${sleep ?? 0}
control ${name} start ${shlexSplit(more)}`;

const scriptFor = (wanted: Args, script: InitScript, changes: Changes): Step => {
  const { name = '', arguments: more } = wanted;
  const keys = changes.map(({ key }) => key);
  const verb = verbOf(wanted, script);
  const acts = [
    ...(keys.includes('enabled') ? [enabling(wanted, script)] : []),
    ...(verb === 'restart' ? [restarting(wanted, script)] : verb === undefined ? [] : [sh`control ${name} ${verb} ${shlexSplit(more)}`]),
  ];
  // A daemon that goes on must not hold our shell's output open.
  return programStep(shellCommand([CONTROL, 'set -e', 'cd /', ...acts].join('\n')));
};

/** ansible.builtin.service: systemd's units, or on hosts without systemd init scripts. */
export const service = defineModule<Seen>()({
  ...systemdSettings,
  name: 'service',
  summary: 'Manage services.',
  args,
  aliases: { ...systemdSettings.aliases, args: 'arguments' },
  needsAnsible: ({ use }) => (MANAGERS.includes(managerOf(use)) ? undefined : `use: ${String(use)}`),

  observe: wanted => ({
    ...systemdSettings.observe(wanted),
    script:
      wanted.name === undefined || managerOf(wanted.use).startsWith('systemd')
        ? undefined
        : { kind: initScript, subject: initScriptSubject({ ...wanted, name: wanted.name, pattern: wanted.pattern ?? '' }) },
  }),
  analyze: (wanted, seen, mode) => (seen.script ? changesFor(wanted, seen.script) : systemdSettings.analyze(wanted, seen, mode)),
  disturbs: (wanted, seen, changes) =>
    seen.script
      ? seen.script.isRunning === true && changes.some(({ key }) => key === 'state')
      : systemdSettings.disturbs(wanted, seen, changes),
  act: (wanted, seen, changes) => (seen.script ? [scriptFor(wanted, seen.script, changes)] : systemdSettings.act(wanted, seen, changes)),
  result(wanted, seen, changes, outputs): Fields {
    const { name = null, state, enabled } = wanted;
    if (seen.script) {
      const ran = outputs?.[0] && parseProgramOutput(outputs[0]);
      if (ran && ran.rc !== 0) return { changed: false, failed: true, msg: ran.startError ?? (ran.stderr || ran.stdout) };
      return {
        name,
        ...(enabled !== undefined && { enabled }),
        ...(state !== undefined && { state: state === 'stopped' ? 'stopped' : 'started' }),
      };
    }
    const unused = UNUSED.filter(key => ![undefined, '', 'default'].includes(wanted[key] as string));
    const warnings = unused.map(key => `Ignoring "${key}" as it is not used in "systemd"`);
    return { ...systemdSettings.result(wanted, seen, changes, outputs), ...(warnings.length > 0 && { warnings }) };
  },
});

import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change, Fields, Output } from '../../model/module.ts';
import { enablement, SCOPES, systemctl, type Unit, unit } from '../../hosts/probes/unit.ts';
import { quote } from '../../hosts/shell/sh.ts';
import { any, argsOf, bool, choice, optional, str } from '../arguments/args.ts';
import { defineModule, type Definition } from '../arguments/define.ts';

export const systemdArgs = argsOf(() => ({
  name: optional(str).describe('Name of the unit. `.service` is added if the name has no suffix.'),
  state: optional(choice('started', 'stopped', 'restarted', 'reloaded')).describe(
    'Desired state. `restarted` and `reloaded` always run, and start a unit that is stopped.',
  ),
  enabled: optional(bool).describe('Whether the unit starts at boot.'),
  masked: optional(bool).describe('Whether the unit is masked, which prevents it from starting.'),
  force: optional(bool).describe('Overwrite existing symlinks.'),
  daemon_reload: bool.default(false).describe('Run daemon-reload first. Does not count as a change.'),
  daemon_reexec: bool.default(false).describe('Run daemon-reexec first. Does not count as a change.'),
  scope: choice(...SCOPES)
    .default('system')
    .describe("Scope: the system manager, the current user's manager, or the unit files of all users."),
  no_block: bool.default(false).describe('Do not wait for the unit to be started or stopped.'),
})).superRefine(({ name, state, enabled, masked }, context) => {
  for (const [key, value] of Object.entries({ state, enabled, masked }))
    if (value !== undefined && name === undefined) context.addIssue(`missing parameter(s) required by '${key}': name`);
  const glob = /[*?[]/.exec(name ?? '')?.[0];
  if (glob !== undefined)
    context.addIssue(`This module does not currently support using glob patterns, found '${glob}' in service name: ${name}`);
});
type Args = z.output<typeof systemdArgs>;
export interface UnitSeen {
  readonly unit: Unit | undefined;
  readonly enablement: string | undefined;
}

/** is-enabled exits 0 for `indirect`, `alias` and `enabled-runtime` too: to be enabled for good, they still are to be enabled. */
const isEnabled = (state: string): boolean => ['enabled', 'static', 'generated'].includes(state);
const isRunning = ({ status }: Unit): boolean => ['active', 'activating'].includes(status['ActiveState'] ?? '');

/** systemctl's verb for the wanted state; undefined where the unit is in it. */
const verb = (state: NonNullable<Args['state']>, seen: Unit): string | undefined => {
  if (state === 'stopped') return isRunning(seen) || seen.status['ActiveState'] === 'deactivating' ? 'stop' : undefined;
  if (!isRunning(seen)) return 'start';
  return state === 'started' ? undefined : state.slice(0, -2);
};

export const missingService = (name: string): KplayError =>
  new KplayError('E_STATE', `Could not find the requested service ${name}: host`, {
    hint: "check the unit's name, and that its unit file is installed",
  });

/** After a daemon-reload there may be a unit where there was none, and a good one where there was a bad one: then only the act can tell. */
const refuseUnfit = ({ name = '', state, enabled, daemon_reload }: Args, seen: Unit, check: boolean): void => {
  if (seen.isUnknowable === true)
    throw new KplayError('E_STATE', 'Failed to find required executable "systemctl"', { hint: 'systemd is not installed on the host' });
  const { LoadState, LoadError, ActiveState } = seen.status;
  if (seen.found && LoadState !== 'masked' && LoadError !== undefined && LoadError !== '' && (check || !daemon_reload))
    throw new KplayError('E_STATE', `Error loading unit file '${name}': ${LoadError}`);
  if (state === undefined && enabled === undefined) return;
  if (!seen.found && (check || !daemon_reload)) throw missingService(name);
  if (state !== undefined && ActiveState === undefined && seen.isOffline !== true)
    throw new KplayError('E_STATE', 'Service is in unknown state', {
      hint: 'systemd is not running on the host, or the unit is a template without an instance name',
    });
};

export const systemdSettings = {
  summary: 'Manage systemd units.',
  args: systemdArgs,
  aliases: { service: 'name', unit: 'name', 'daemon-reload': 'daemon_reload', 'daemon-reexec': 'daemon_reexec' },
  disruptive: true,
  reach: 'world',
  nonDisruptive: ['daemon_reload'],

  observe: ({ name, scope, enabled, masked }) => ({
    unit: name === undefined ? undefined : { kind: unit[scope], subject: name },
    enablement:
      name === undefined || (enabled === undefined && masked === undefined) ? undefined : { kind: enablement[scope], subject: name },
  }),

  analyze(wanted, { unit: seen, enablement: enabledState = '' }, { check }) {
    const changes: Change[] = [];
    if (wanted.daemon_reload) changes.push({ key: 'daemon_reload', before: seen?.status['NeedDaemonReload'] ?? null, after: true });
    if (wanted.daemon_reexec) changes.push({ key: 'daemon_reexec', before: null, after: true });
    if (seen === undefined) return changes;
    refuseUnfit(wanted, seen, check);
    const masked = enabledState === 'masked';
    if (wanted.masked !== undefined && wanted.masked !== masked) changes.push({ key: 'masked', before: masked, after: wanted.masked });
    const enabled = isEnabled(enabledState);
    if (wanted.enabled !== undefined && wanted.enabled !== enabled)
      changes.push({ key: 'enabled', before: enabled, after: wanted.enabled });
    if (wanted.state !== undefined && seen.isOffline !== true && verb(wanted.state, seen) !== undefined)
      changes.push({ key: 'state', before: seen.status['ActiveState'] ?? null, after: wanted.state });
    return changes;
  },

  // What does not run is only started; what runs is only enabled or disabled for the next boot.
  disturbs: (_wanted, { unit: seen }, changes) =>
    changes.some(({ key }) => key === 'daemon_reexec' || (key === 'state' && seen !== undefined && verb('started', seen) === undefined)),

  act(wanted, { unit: seen }, changes) {
    const { name = '', scope, no_block, force, state } = wanted;
    const flags = `${no_block ? ' --no-block' : ''}${force === true ? ' --force' : ''}`;
    const lines = changes.map(({ key, after }) => {
      if (key.startsWith('daemon_')) return `run ${key.replace('_', '-')}`;
      const action = key === 'state' && state !== undefined && seen !== undefined ? verb(state, seen) : VERBS[`${key} ${String(after)}`];
      return `run ${action} -- ${quote(name)}`;
    });
    const run = `run() { ctl${flags} "$@" >&2 || { rc=$?; printf %s "$1"; exit $rc; }; }`;
    const lasts = changes.some(({ key }) => key === 'enabled' || key === 'masked');
    return [{ exit: 'any', script: [systemctl(scope), run, ...lines].join('\n'), ...(!lasts && { writes: [] }) }];
  },

  result(wanted, { unit: seen }, changes, outputs): Fields {
    const { name = null, state, enabled } = wanted;
    const about: Fields = {
      name,
      changed: changes.some(({ key }) => !key.startsWith('daemon_')),
      status: seen?.status ?? {},
      ...(enabled === undefined ? {} : { enabled }),
      ...(state === undefined ? {} : { state: state === 'stopped' ? 'stopped' : 'started' }),
      ...(state !== undefined && seen?.isOffline === true && { warnings: [OFFLINE] }),
    };
    const [output] = outputs ?? [];
    // Ansible then says neither which of its steps were done nor of which unit.
    if (output !== undefined && output.rc !== 0) return { changed: false, failed: true, msg: failure(name ?? '', seen, output) };
    return about;
  },
} satisfies Omit<Definition<typeof systemdArgs, UnitSeen>, 'name'>;

const OFFLINE = 'Target is a chroot or systemd is offline. This can lead to false positives or prevent the init system tools from working.';

const VERBS: Readonly<Record<string, string>> = {
  'masked true': 'mask',
  'masked false': 'unmask',
  'enabled true': 'enable',
  'enabled false': 'disable',
};

/** Ansible's words for the systemctl call that failed. */
const failure = (name: string, seen: Unit | undefined, { rc, stdout, stderr }: Output): string => {
  const action = stdout.toString();
  const said = stderr.toString();
  if (action.startsWith('daemon-')) return `failure ${rc} during ${action}: ${said}`;
  if (seen?.found === false) return missingService(name).message;
  if (action.endsWith('mask')) return `Failed to ${action} the service (${name}): ${said.trim()}`;
  return `Unable to ${action} service ${name}: ${said}`;
};

const IGNORED = ['arguments', 'pattern', 'runlevel', 'sleep', 'use'] as const;
const ignored = optional(any).describe('An argument of `service`. Ignored, with a warning.');

/** Ansible refuses these arguments here. kplay 0.1.0 accepted them, so playbooks may still pass them. */
const lenientArgs = systemdArgs.safeExtend({ arguments: ignored, pattern: ignored, runlevel: ignored, sleep: ignored, use: ignored });

const systemdModule = (name: string) =>
  defineModule<UnitSeen>()({
    ...systemdSettings,
    name,
    args: lenientArgs,
    result(wanted, seen, changes, outputs): Fields {
      const fields = systemdSettings.result(wanted, seen, changes, outputs);
      const warnings = IGNORED.filter(key => wanted[key] !== undefined).map(key => `Ignoring "${key}" as it is not used in "systemd"`);
      return warnings.length === 0 ? fields : { ...fields, warnings: [...[fields['warnings'] ?? []].flat(), ...warnings] };
    },
  });
export const systemd = systemdModule('systemd');
export const systemdService = systemdModule('systemd_service');

import { dirname, join } from 'node:path';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { controllerUser } from '../../model/identity.ts';
import type { Status } from '../../model/event.ts';
import { escapeControls } from '../../model/text/controls.ts';
import { lineWidth } from '../../model/text/wrap-text.ts';
import { hostLogsReport } from '../report/callbacks/host-logs.ts';
import { junitReport } from '../report/callbacks/junit.ts';
import { logReport } from '../report/callbacks/log.ts';
import { retryReport } from '../report/callbacks/retry-file.ts';
import { profileRolesReport, profileTasksReport, timerReport } from '../report/callbacks/timing.ts';
import type { PlainOptions } from '../report/plain.ts';
import { terminalWriter } from '../report/paint.ts';
import { redacted } from '../report/redact.ts';
import type { Report } from '../report/report.ts';
import { asHeadedYaml, asJson, asYaml, type ResultFormat, withOutputStreams, type WriteYaml } from '../report/result-format.ts';
import { toYaml } from '../../ansible/template/yaml/emitter.ts';
import { str } from '../../ansible/value/repr.ts';
import { fromPlain } from '../../ansible/value/value.ts';
import type { Settings } from '../settings/settings.ts';
import { fromHome, yesNo } from '../settings/value-types.ts';
import { writePrivately } from '../private-file.ts';
import type { System } from '../system.ts';
import { hasPlugins } from '../project/plugin-directory.ts';
import { logFile } from './run-logs.ts';

const writeYaml: WriteYaml = (value, layout) =>
  toYaml(fromPlain(value), { ...layout, sortKeys: true, flow: 'none', explicitStart: false, explicitEnd: false });

const formatOf = ({ stdoutCallback, resultFormat, prettyResults }: Settings): ResultFormat => {
  if (stdoutCallback === 'yaml') return asHeadedYaml(writeYaml);
  if (stdoutCallback === 'debug') return withOutputStreams(value => str(fromPlain(value)));
  return resultFormat === 'yaml' ? asYaml(writeYaml, prettyResults) : asJson(prettyResults);
};

/** The built-in callbacks: stdout callbacks, then additional ones. */
const STDOUT_CALLBACKS: readonly string[] = [
  'default',
  'yaml',
  'debug',
  'skippy',
  'default_without_diff',
  'minimal',
  'oneline',
  'json',
  'null',
];
const BUILT_IN_CALLBACKS: readonly string[] = ['timer', 'profile_tasks', 'profile_roles', 'junit', 'log_plays'];

/** Ansible's default search path for callback plugins. */
const DEFAULT_PLUGIN_PATH: readonly string[] = [fromHome('~/.ansible/plugins/callback'), '/usr/share/ansible/plugins/callback'];

export interface PluginUse {
  /** A plugin is the stdout callback. */
  readonly lines: boolean;
  /** Playbook directories, which may contain `callback_plugins`. */
  readonly directories: readonly string[];
}

/** Which callbacks need ansible-core; undefined if none does. `isRun` is false for an ad hoc command. */
export const pluginUse = (settings: Settings & { readonly playbooks?: readonly string[] }, isRun: boolean): PluginUse | undefined => {
  const { stdoutCallback, callbacksEnabled, callbackPlugins = DEFAULT_PLUGIN_PATH, loadsCallbacks, json, playbooks = [] } = settings;
  if (!isRun && !loadsCallbacks) return undefined;
  const directories = [...new Set(playbooks.map(file => dirname(file)))];
  const additional =
    callbacksEnabled.some(name => !BUILT_IN_CALLBACKS.includes(name)) ||
    [...callbackPlugins, ...directories.map(directory => join(directory, 'callback_plugins'))].some(hasPlugins);
  const lines = !json && !STDOUT_CALLBACKS.includes(stdoutCallback);
  return lines || additional ? { lines, directories } : undefined;
};

/** Output options from Ansible's settings. */
export const lineOptions = (settings: Settings): Omit<PlainOptions, 'verbosity' | 'diff' | 'color'> => {
  const hidden: readonly (Status | false)[] = [
    (!settings.displaySkippedHosts || settings.stdoutCallback === 'skippy') && 'skipped',
    !settings.displayOkHosts && 'ok',
  ];
  return {
    format: formatOf(settings),
    hidden: hidden.filter(status => status !== false),
    hidesHeadings: !settings.displaySkippedHosts || !settings.displayOkHosts,
    failuresApart: settings.displayFailedStderr,
    showsFailedPath: settings.showTaskPathOnFailure,
    marksChecks: settings.checkModeMarkers,
  };
};

/**
 * The additional reports that Ansible's settings enable: callbacks, the log file and the retry file. `isRun` is false for an ad hoc
 * command. `usesBuiltIn` is false if Python plugins run the callbacks.
 */
export const openCallbacks = (settings: Settings, isRun: boolean, usesBuiltIn: boolean, system: System): readonly Report[] => {
  const {
    callbacksEnabled,
    json,
    logPath,
    logVerbosity,
    retryFilesEnabled,
    retryFilesDirectory: directory,
    verbosity,
    diff,
    secrets,
  } = settings;
  const { stdout, stderr } = system;
  const write = terminalWriter(json ? stderr : stdout, false);
  // As in Ansible, a file that cannot be written is only a warning.
  const attempt = <T>(what: string, work: () => T): T | undefined => {
    try {
      return work();
    } catch (error) {
      stderr.write(`[WARNING]: ${what} cannot be written: ${error instanceof Error ? error.message : String(error)}\n`);
      return undefined;
    }
  };
  const save = (path: string, text: string, flag = 'w'): void =>
    attempt(path, () => {
      makeDirectory(dirname(path));
      writePrivately(path, escapeControls(text), flag);
    });
  const open: Readonly<Record<string, () => Report>> = {
    junit: () => redacted([junit(system, save)], secrets),
    log_plays: () =>
      redacted([hostLogsReport((host, text) => save(join(settings.hostLogDirectory, host.replaceAll('/', '_')), text, 'a'))], secrets),
    profile_roles: () => profileRolesReport(write),
    profile_tasks: () => profileTasksReport(write, lineWidth(stdout.columns)),
    timer: () => timerReport(write),
  };
  const log =
    logPath === undefined
      ? undefined
      : attempt(logPath, () => logFile(logPath, message => void stderr.write(`[WARNING]: ${message}\n`), 'a'));
  const logOptions = { verbosity: Math.max(verbosity, logVerbosity), diff, user: controllerUser(), pid: process.pid };
  return [
    ...(isRun && usesBuiltIn ? callbacksEnabled.flatMap(name => open[name]?.() ?? []) : []),
    ...(log ? [redacted([logReport(log, logOptions)], secrets)] : []),
    ...(isRun && retryFilesEnabled ? [retryReport(write, { writeFile: save, ...(directory !== undefined && { folder: directory }) })] : []),
  ];
};

/** The junit callback is configured only through environment variables. */
const junit = ({ env }: System, save: (path: string, text: string) => void): Report => {
  const flag = (name: string, otherwise = 'no'): boolean => yesNo.fromText!(env[name] ?? otherwise, '', name);
  const directory = env['JUNIT_OUTPUT_DIR'] ?? fromHome('~/.ansible.log');
  return junitReport({
    writeFile: (name, text) => save(join(directory, name), text),
    failsOnChange: flag('JUNIT_FAIL_ON_CHANGE'),
    failsOnIgnored: flag('JUNIT_FAIL_ON_IGNORE'),
    leavesFactsOut: !flag('JUNIT_INCLUDE_SETUP_TASKS_IN_REPORT', 'yes'),
    prefix: env['JUNIT_TEST_CASE_PREFIX'] ?? '',
  });
};

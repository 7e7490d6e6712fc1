import { dirname, relative, resolve } from 'node:path';
import type { Diagnostic } from '../../model/errors.ts';
import type { Emit, Event } from '../../model/event.ts';
import { escapeControls } from '../../model/text/controls.ts';
import { terminalWriter } from '../report/paint.ts';
import type { PlainOptions } from '../report/plain.ts';
import type { Report, Write } from '../report/report.ts';
import type { Io } from '../io.ts';
import type { RunSettings, Settings } from '../settings/settings.ts';
import { listenForInterruption } from '../signals.ts';
import type { System } from '../system.ts';
import type { PluginUse } from './callbacks.ts';
import { readSource } from './read-source.ts';
import type { Listener } from './published-reports.ts';

/**
 * `lines`: a run's output; `changes`: only changes and failures; `messages`: only the output of debug tasks; `results`: an ad hoc
 * command's output; `result lines`: the same with one line per host; `none`: only what the command itself prints.
 */
export type OutputStyle = 'lines' | 'changes' | 'messages' | 'results' | 'result lines' | 'none';

/**
 * Opens the reports, runs `work`, and closes them even if it fails. In the style `changes` not all events are emitted, so `work` itself
 * passes them to `shared`: the published reports and the `listener`.
 */
export const withReports = async (
  settings: Settings,
  style: OutputStyle,
  system: System,
  work: (io: Io, shared?: Listener) => Promise<number>,
  listener?: Listener,
): Promise<number> => {
  const plugins = style === 'none' ? undefined : (await import('./callbacks.ts')).pluginUse(settings, style === 'lines');
  const isShared = (settings.report ?? settings.junit ?? listener) !== undefined;
  const shared = isShared ? await (await import('./published-reports.ts')).openPublishedReports(settings, system, listener) : undefined;
  const reports = await openReports(settings, style, plugins, system);
  const emit: Emit = untimed => {
    const event = { time: new Date().toISOString(), ...untimed } as Event;
    for (const report of reports) report.handle(event);
    if (style !== 'changes') shared?.handle(event);
  };
  const warn = (message: string): void => emit({ type: 'warning', message });
  const { signals, daemon, version } = system;
  const terminal = withAside(system.terminal, reports);
  const { signal, dispose } = listenForInterruption(signals, warn, system.stdout);
  const print = await diagnosticsPrinter(system, settings.color);
  const diagnose: Io['diagnose'] = diagnostics => {
    print(diagnostics);
    shared?.diagnosed(diagnostics);
  };
  try {
    const resultsUnread = plugins === undefined && areResultsUnread(settings, style);
    const write: Write = text => void system.stdout.write(text);
    return await work({ emit, resultsUnread, signal, diagnose, write, terminal, version, ...(daemon && { daemon }) }, shared);
  } catch (error) {
    shared?.failed(error);
    for (const report of reports) report.failed?.(error);
    throw error;
  } finally {
    dispose();
    for (const report of reports) await report.close();
    await shared?.close();
  }
};

/** Suspends the live view during a prompt. The prompt is escaped, because that of `pause` may quote a host's output. */
const withAside = (terminal: System['terminal'], reports: readonly Report[]): System['terminal'] => {
  const aside = reports.find(report => report.aside)?.aside ?? (ask => ask());
  return { ...terminal, ask: (question, ...how) => aside(() => terminal.ask(escapeControls(question), ...how)) };
};

/** Without -v only a failure shows what a task returned. */
const areResultsUnread = (settings: Settings, style: OutputStyle): boolean =>
  style === 'lines' &&
  !settings.json &&
  settings.verbosity === 0 &&
  settings.report === undefined &&
  settings.junit === undefined &&
  ![settings.stdoutCallback, ...settings.callbacksEnabled].some(name => RESULTS.includes(name));
/** Callbacks that print every result. */
const RESULTS: readonly string[] = ['minimal', 'oneline', 'json', 'junit', 'log_plays'];

const openReports = async (
  settings: Settings,
  style: OutputStyle,
  use: PluginUse | undefined,
  system: System,
): Promise<readonly Report[]> => {
  const plugins = use && (await import('./callback-plugins.ts')).openPlugins(settings, use, system);
  return [
    plugins && use.lines ? undefined : await openMainReport(settings, printsAsRun(settings, style) ? 'lines' : style, system),
    settings.profile ? await openProfileReport(settings, style, system) : undefined,
    plugins,
    ...(style === 'none' ? [] : (await import('./callbacks.ts')).openCallbacks(settings, style === 'lines', !plugins, system)),
  ].filter(report => report !== undefined);
};

/** An ad hoc command prints like a run if it loads callbacks and the stdout callback is not the default. */
const printsAsRun = ({ loadsCallbacks, stdoutCallback }: Settings, style: OutputStyle): boolean =>
  style === 'results' && loadsCallbacks && stdoutCallback !== 'default';

const openMainReport = async (settings: Settings, style: OutputStyle, system: System): Promise<Report | undefined> => {
  const { env, stdout, stderr } = system;
  const { json, verbosity, diff, color, customStats, stdoutCallback } = settings;
  const write: Write = stdoutCallback === 'null' && style === 'lines' && !json ? () => undefined : terminalWriter(stdout, color && !json);
  const warn = terminalWriter(stderr, color);
  const columns = stdout.columns === undefined ? {} : { columns: stdout.columns };
  const options: PlainOptions = {
    ...(await import('./callbacks.ts')).lineOptions(settings),
    ...columns,
    verbosity,
    color,
    customStats,
    deprecations: settings.deprecationWarnings,
    warn,
    diff: diff && stdoutCallback !== 'default_without_diff',
  };
  if (style === 'none') return (await import('../report/warnings.ts')).warningsReport(warn, options);
  if (style === 'changes') return await openChangesReport(write, options);
  if (json) return (await import('../report/json.ts')).jsonReport(write);
  if (style === 'messages') return (await import('../report/messages.ts')).messagesReport(write, options);
  if (style === 'lines' && stdoutCallback === 'json') return (await import('../report/callbacks/json.ts')).callbackJsonReport(write, warn);
  const oneLine = style === 'result lines' || (style === 'lines' && stdoutCallback === 'oneline');
  if (style !== 'lines' || stdoutCallback === 'minimal' || oneLine)
    return (await import('../report/minimal.ts')).minimalReport(write, { ...options, oneLine });
  // The live view cannot keep every result on screen, which -v asks for. A terminal may have no size (`ssh -tt` without one).
  const redraws = stdout.isTTY === true && stdout.columns > 0 && stdout.rows > 0 && env['TERM'] !== 'dumb';
  const live =
    redraws && (env['CI'] ?? '') === '' && verbosity === 0 && stdoutCallback !== 'null' && settings.callbacksEnabled.length === 0;
  if (live && stdoutCallback === 'default' && runsShippedRunbooks(settings, system)) {
    const inventory = settings.inventory.map(source => (source.startsWith(`${system.cwd}/`) ? relative(system.cwd, source) : source));
    return new (await import('../report/terminal/phases-report.ts')).PhasesReport(stdout, { ...options, inventory });
  }
  if (live) return (await import('../report/terminal/host-table-report.ts')).hostTableReport(stdout, options);
  return (await import('../report/plain.ts')).plainReport(write, options);
};

/** Only kplay's own runbooks name their plays as phases. */
const runsShippedRunbooks = ({ playbooks }: Settings & Partial<RunSettings>, { home }: System): boolean =>
  playbooks?.every(file => dirname(file) === resolve(home, 'playbooks')) === true;

const openChangesReport = async (write: Write, options: PlainOptions): Promise<Report> => {
  const [{ changesOnly }, { plainReport }] = await Promise.all([import('../report/changes-only.ts'), import('../report/plain.ts')]);
  const report = plainReport(write, options);
  return { ...report, handle: changesOnly(report.handle) };
};

/** Printed after the recap; on stderr where a program may read stdout. */
const openProfileReport = async (
  { json, color }: Settings,
  style: OutputStyle,
  { stdout, stderr, processUsage }: System,
): Promise<Report> => {
  const { profileReport } = await import('../report/profile.ts');
  const [stream, isColored] = style === 'lines' && !json ? [stdout, color] : [stderr, color && stderr.isTTY === true];
  return profileReport(terminalWriter(stream, isColored), { color: isColored, processUsage });
};

const diagnosticsPrinter = async ({ stderr }: System, color: boolean): Promise<Io['diagnose']> => {
  const { diagnosticsText } = await import('../report/diagnostics.ts');
  return (diagnostics: readonly Diagnostic[]) =>
    terminalWriter(stderr, color)(diagnosticsText(diagnostics, readSource, color && stderr.isTTY === true));
};

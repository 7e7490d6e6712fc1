import { resolve } from 'node:path';
import { withoutCollection } from '../../model/builtin.ts';
import { KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/module.ts';
import type { Io } from '../../app/io.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { adHoc } from '../../app/settings/definitions/run.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { type Settings, hostSettings } from '../../app/settings/settings.ts';
import { type OutputStyle, withReports } from '../../app/output/reports.ts';
import type { System } from '../../app/system.ts';
import { openingText } from './version.ts';

type App = typeof import('../../app/run/playbooks.ts');
type Work = (app: App, settings: Settings, io: Io) => Promise<number>;

const withHosts = async (flags: Options, style: OutputStyle, system: System, work: Work): Promise<number> => {
  const config = await loadConfig(system.cwd, system.env);
  const settings = await hostSettings(flags, config, system);
  return await withReports(settings, style, system, async io => {
    if (style !== 'none' && !settings.json) io.write(openingText('exec', settings.verbosity, config, system));
    for (const message of config.warnings) io.emit({ type: 'warning', message });
    return await work(await import('../../app/run/playbooks.ts'), settings, io);
  });
};

/** `kplay exec`. */
export const execModule = (pattern: string, flags: Options & AdHoc, system: System): Promise<number> => {
  if (flags.listHosts) return withHosts(flags, 'none', system, async (app, settings, io) => app.listHosts(settings, pattern, io));
  if (NEED_ARGUMENTS.has(withoutCollection(flags.module)) && flags.args === '')
    throw new KplayError('E_USAGE', `No argument passed to ${flags.module} module`, {
      ...(/\.ya?ml$/.test(pattern) && { hint: 'did you mean kplay run?' }),
    });
  const task = {
    ...actionOf(flags),
    ...(flags.background !== undefined && { async: flags.background, poll: flags.pollSeconds }),
    ...(flags.taskTimeout !== undefined && { timeout: flags.taskTimeout }),
  };
  return withHosts(flags, flags.oneLine ? 'result lines' : 'results', system, (app, settings, io) =>
    app.runTask(settings, pattern, task, io),
  );
};
const NEED_ARGUMENTS: ReadonlySet<string> = new Set(['command', 'shell', 'raw', 'script']);
type AdHoc = ValuesOf<typeof adHoc.options> & { readonly module: string; readonly args: string };

const actionOf = ({ module, args }: AdHoc): Fields => {
  if (args.trimStart().startsWith('{'))
    try {
      return { [module]: JSON.parse(args) as Fields };
    } catch {
      // A shell command may begin with a brace, too.
    }
  return { action: `${module} ${args}`.trim() };
};

/** `kplay facts`. */
export const printFacts = (host: string, flags: Options, system: System): Promise<number> =>
  withHosts(flags, 'none', system, (app, settings, io) => app.gatherFacts(settings, host, io));

/** `kplay render`. */
export const printRendered = (file: string, flags: Options & { readonly host: string }, system: System): Promise<number> =>
  withHosts(flags, 'none', system, (app, settings, io) => app.renderFile(settings, resolve(system.cwd, file), flags.host, io));

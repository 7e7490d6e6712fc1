import { KplayError } from '../../model/errors.ts';
import { EXIT } from '../../app/exit-codes.ts';
import { withJournal } from '../../app/run/journal-settings.ts';
import type { ResumedRun } from '../../app/settings/journal.ts';
import { type Config, loadConfig } from '../../app/settings/config.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import { withInventoryLock } from '../../app/run/inventory-lock.ts';
import { withReports } from '../../app/output/reports.ts';
import { playbookPath, type RunSettings, runSettings } from '../../app/settings/settings.ts';
import type { ShardFlags } from '../../app/shards/controller.ts';
import type { System } from '../../app/system.ts';
import { openingText } from './version.ts';

type RunFlags = Options & ShardFlags;

/** `kplay run`. */
export const runPlaybooks = async (names: readonly string[], flags: RunFlags, system: System): Promise<number> => {
  if (names.length === 0 && flags.resume === undefined) {
    system.stderr.write("error: missing required argument 'playbook'\n(run with --help for usage)\n");
    return EXIT.wrongCommandLine;
  }
  const config = await loadConfig(system.cwd, system.env);
  if (flags.resume !== undefined) {
    const { resume } = await import('../../app/run/resume.ts');
    const pathOf = (name: string): string => playbookPath(name, flags, config, system);
    return await resume({ names, flags, pathOf }, system, (...before) => runWith(config, system, ...before));
  }
  if (flags.runAgain ?? flags.takeAsDone) throw new KplayError('E_USAGE', '--run-again and --take-as-done require --resume');
  if (flags.shards === undefined && (flags.shardImage ?? flags.shardWith ?? flags.shardKubeconfig ?? flags.shardNamespace))
    throw new KplayError('E_USAGE', 'the --shard-* options require --shards');
  return await runWith(config, system, names, flags);
};

const runWith = async (
  config: Config,
  system: System,
  names: readonly string[],
  flags: RunFlags,
  resuming?: ResumedRun,
): Promise<number> => {
  const here = await runSettings(names, flags, config, system);
  const settings = flags.shards === undefined ? withJournal(here, 'run', flags, system, resuming) : inShards(here, flags, system);
  const { semantics, semanticsBy } = settings;
  if (semantics === '2.19' && semanticsBy !== undefined)
    system.stderr.write(`Using the template semantics of ansible-core 2.19, detected from ${semanticsBy} (override with --semantics).\n`);
  const exitCode = await withReports(settings, settings.isListing ? 'none' : 'lines', system, async io => {
    if (!settings.json) io.write(openingText('run', settings.verbosity, config, system));
    for (const message of config.warnings) io.emit({ type: 'warning', message });
    const app = await import('../../app/run/playbooks.ts');
    const work = (): Promise<number> => app.runPlaybooks(settings, io);
    return await (settings.check || settings.isListing ? work() : withInventoryLock(settings.inventory, 'run', work));
  });
  // Only on a terminal: scripts expect Ansible's output.
  if (exitCode !== 0 && exitCode !== EXIT.refused && system.terminal.stderr && settings.journaling)
    (await import('../../app/run/resume.ts')).printResumeHint(settings.journaling, system);
  return exitCode;
};

/** A sharded run has no journal, because each host's progress is known only to its shard. */
const inShards = (settings: RunSettings, flags: ShardFlags, system: System): RunSettings => {
  system.daemon?.decline();
  const runElsewhere: RunSettings['runElsewhere'] = async options =>
    (await import('../../app/shards/controller.ts')).runInShards(flags, settings, options, system);
  return { ...settings, runElsewhere };
};

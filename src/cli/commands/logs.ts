import type { LogHost } from '../../cluster/logs/host.ts';
import { harmless, type Line, lineText, type Query, timeAt } from '../../cluster/logs/line.ts';
import { LogReader } from '../../cluster/logs/reader.ts';
import { findStore, type StoreAccess } from '../../cluster/logs/store-access.ts';
import { StoredLines } from '../../cluster/logs/store.ts';
import { KplayError } from '../../model/errors.ts';
import { realClock } from '../../app/clock.ts';
import { EXIT } from '../../app/exit-codes.ts';
import type { Io } from '../../app/io.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { logLines } from '../../app/settings/definitions/commands.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { hostSettings } from '../../app/settings/settings.ts';
import { HostLinks } from '../../app/connections/host-links.ts';
import { Project } from '../../app/project/project.ts';
import { withReports } from '../../app/output/reports.ts';
import type { System } from '../../app/system.ts';

type LogFlags = Options & ValuesOf<typeof logLines.options>;
interface Machine extends LogHost {
  findStore(): Promise<StoreAccess | undefined>;
}

/** Shorter than for runs: somebody waits, and hosts may be off. */
const CONNECT_MS = 5000;
const READ_MS = 120_000;
const PAUSE_MS = 1000;
const TAIL = 100;

/** `kplay logs`. It changes nothing, so it takes no lock. */
export const printLogs = async (name: string, flags: LogFlags, system: System): Promise<number> => {
  if (!/^\w[\w.:@-]*$/.test(name))
    throw new KplayError('E_USAGE', `'${harmless(name)}' is not a valid name of an application, host or component`, {
      hint: 'to search for text, use --grep',
    });
  const config = await loadConfig(system.cwd, system.env);
  const settings = await hostSettings({ ...flags, timeoutMs: flags.timeoutMs ?? config.timeoutMs ?? CONNECT_MS }, config, system);
  return await withReports(settings, 'none', system, async io => {
    const project = new Project(settings);
    await using links = new HostLinks(settings, io);
    try {
      const { signal } = io;
      const machines = (hosts: readonly string[]): readonly Machine[] => hosts.map(host => machineOf(host, project, links, system.cwd));
      const isHost = project.inventory.hosts.has(name) && flags.isApp !== true;
      const hosts = machines(isHost ? [name] : chosenHosts(project));
      const masters = project.inventory.match('masters').hosts.map(host => host.name);
      using access = flags.fromHosts ? undefined : await firstAccess(machines(masters), io);
      const query = queryOf(isHost ? undefined : name, flags);
      const only = isHost || settings.limit !== undefined ? hosts.map(host => host.name) : undefined;
      const store = access && new StoredLines(access, query, only);
      return await print(new LogReader({ query, hosts, store, signal, warn: message => warn(io, message) }), flags, io);
    } catch (error) {
      // The usual end of --follow.
      if (io.signal.aborted) return EXIT.interrupted;
      throw error;
    } finally {
      project.close();
    }
  });
};

const warn = ({ emit }: Io, message: string): void => emit({ type: 'warning', message: harmless(message) });

const queryOf = (name: string | undefined, { namespace, grep = '', sinceMs = 0, tail = TAIL }: LogFlags): Query => ({
  name,
  namespace,
  grep,
  since: timeAt(sinceMs),
  tail,
});

const chosenHosts = ({ inventory, limit }: Project): readonly string[] => {
  const { hosts } = inventory.match('all', limit);
  if (hosts.length === 0)
    throw new KplayError('E_INVENTORY', 'no hosts match the inventory and --limit', {
      hint: 'list hosts and groups with: kplay inventory --graph',
    });
  return hosts.map(({ name }) => name);
};

const machineOf = (host: string, project: Project, links: HostLinks, folder: string): Machine => {
  const scope = project.hostScope(project.inventory.host(host)!, folder);
  const variable = (name: string, usual: string): string => String(scope.lookup(name) ?? usual);
  const link = links.to(host, scope);
  return {
    name: variable('node_name', host),
    folders: { pods: '/var/log/pods', docker: variable('logs_docker_dir', '/var/lib/docker') },
    run: script => link.run(script, READ_MS),
    findStore: async () => findStore(await link.tunnel(), `${variable('kube_dir', '/etc/kubernetes')}/admin.conf`),
  };
};

/** Through the first master that reaches the API. Says why where there is none. */
const firstAccess = async (masters: readonly Machine[], io: Io): Promise<StoreAccess | undefined> => {
  let why = 'the inventory has no hosts in the group masters';
  for (const master of masters)
    try {
      const access = await master.findStore();
      if (access) return access;
      why = 'the log store is not installed';
      break;
    } catch (error) {
      io.signal.throwIfAborted();
      why = `the Kubernetes API is unreachable (${(error as Error).message})`;
    }
  warn(io, `${why}: reading the log files on the hosts over SSH`);
  return undefined;
};

const print = async (reader: LogReader, { follow, asJson, tail, sinceMs }: LogFlags, io: Io): Promise<number> => {
  const write = (lines: readonly Line[]): void => {
    for (const line of lines) io.write(`${asJson ? harmless(JSON.stringify(line)) : lineText(line)}\n`);
  };
  const history = await reader.history();
  write(history);
  if (follow)
    for (;;) {
      await realClock.wait(PAUSE_MS, io.signal);
      write(await reader.news());
    }
  if (history.length === 0) warn(io, 'no matching log lines were found');
  if (history.length === TAIL && tail === undefined && sinceMs !== undefined)
    warn(io, `showing only the last ${TAIL} lines: use --tail for more`);
  return reader.unreached.size > 0 ? EXIT.unreachable : 0;
};

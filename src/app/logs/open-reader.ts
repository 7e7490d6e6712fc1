import type { LogHost } from '../../cluster/logs/host.ts';
import { harmless, type Query, timeAt } from '../../cluster/logs/line.ts';
import { LogReader } from '../../cluster/logs/reader.ts';
import { findStore, type StoreAccess } from '../../cluster/logs/store-access.ts';
import { StoredLines } from '../../cluster/logs/store.ts';
import { KplayError } from '../../model/errors.ts';
import type { Io } from '../io.ts';
import type { logLines } from '../settings/definitions/commands.ts';
import type { Options } from '../settings/definitions/index.ts';
import type { ValuesOf } from '../settings/option.ts';
import { HostLinks } from '../connections/host-links.ts';
import { Project } from '../project/project.ts';
import type { Settings } from '../settings/settings.ts';

export type LogFlags = Options & ValuesOf<typeof logLines.options>;
interface LogSource extends LogHost {
  findStore(): Promise<StoreAccess | undefined>;
}

interface LogRequest {
  /** An application, pod, host or component. */
  readonly name: string;
  readonly flags: LogFlags;
  readonly settings: Settings;
  readonly cwd: string;
}

const READ_MS = 120_000;
/** The default of `--tail`. */
export const TAIL = 100;

/** Connects to the log store, or else to the hosts, for as long as `read` runs. */
export const withLogReader = async (
  { name, flags, settings, cwd }: LogRequest,
  io: Io,
  read: (reader: LogReader) => Promise<number>,
): Promise<number> => {
  const project = new Project(settings);
  await using links = new HostLinks(settings, io);
  try {
    const { signal } = io;
    const sources = (hosts: readonly string[]): readonly LogSource[] => hosts.map(host => sourceOf(host, project, links, cwd));
    const isHost = project.inventory.hosts.has(name) && flags.isApp !== true;
    const chosen = isHost ? [name] : chosenHosts(project);
    const masters = project.inventory.match('masters').hosts.map(host => host.name);
    using access = flags.fromHosts ? undefined : await firstAccess(sources(masters), io);
    const query = queryOf(isHost ? undefined : name, flags);
    const only = isHost || settings.limit !== undefined ? sources(chosen).map(host => host.name) : undefined;
    const store = access && new StoredLines(access, query, only);
    // Other hosts have neither pods nor a collector, so every search would report them as silent.
    const hosts = sources(store && query.namespace !== undefined ? nodesAmong(chosen, project) : chosen);
    return await read(new LogReader({ query, hosts, store, signal, warn: message => warn(io, message) }));
  } finally {
    project.close();
  }
};

export const warn = ({ emit }: Io, message: string): void => emit({ type: 'warning', message: harmless(message) });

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

const nodesAmong = (hosts: readonly string[], { inventory }: Project): readonly string[] => {
  const groups = ['masters', 'nodes'].filter(group => inventory.groups.has(group));
  const nodes = new Set(inventory.match(groups).hosts.map(({ name }) => name));
  return hosts.filter(host => nodes.has(host));
};

const sourceOf = (host: string, project: Project, links: HostLinks, directory: string): LogSource => {
  const scope = project.hostScope(project.inventory.host(host)!, directory);
  const variable = (name: string, usual: string): string => String(scope.lookup(name) ?? usual);
  const link = links.to(host, scope);
  return {
    name: variable('node_name', host),
    folders: { pods: '/var/log/pods', docker: variable('logs_docker_dir', '/var/lib/docker') },
    run: script => link.run(script, READ_MS),
    findStore: async () => findStore(await link.tunnel(), `${variable('kube_dir', '/etc/kubernetes')}/admin.conf`),
  };
};

/** Connects through the first control plane node that reaches the API. Warns with the reason if none does. */
const firstAccess = async (masters: readonly LogSource[], io: Io): Promise<StoreAccess | undefined> => {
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

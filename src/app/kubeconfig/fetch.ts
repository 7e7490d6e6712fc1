import { type ClusterAccess, adminAccessOf, parseKubeconfig } from '../../cluster/kubeconfig.ts';
import { Kubernetes } from '../../cluster/kubernetes/client.ts';
import { KplayError } from '../../model/errors.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Scope } from '../../ansible/value/scope.ts';
import type { Io } from '../io.ts';
import type { Settings } from '../settings/settings.ts';
import { HostLinks } from '../connections/host-links.ts';
import type { Project } from '../project/project.ts';

const READ_MS = 30_000;
const MISSING = 44;
const DENIED = 45;

/** A file that cannot be seen is missing only if the nearest directory above it can be entered. */
const readScript = (path: string): string => sh`file=${path}
[ ! -r "$file" ] || exec cat "$file"
while [ ! -e "$file" ]; do file=$(dirname "$file"); done
[ -d "$file" ] && [ -x "$file" ] && exit ${String(MISSING)}
exit ${String(DENIED)}`;

export interface Admin {
  readonly access: ClusterAccess;
  /** Calls the API as the administrator, through the node that has the admin.conf. */
  withApi<T>(work: (api: Kubernetes) => Promise<T>): Promise<T>;
}

/**
 * From the first control plane node that has an admin.conf. It is read outside of any play, so the key reaches no journal and no report.
 */
export const fetchAdmin = async (project: Project, settings: Settings, io: Io, cwd: string): Promise<Admin> => {
  const hosts = project.inventory.groups.has('masters') ? project.inventory.match('masters', project.limit).hosts : [];
  if (hosts.length === 0)
    throw new KplayError('E_INVENTORY', 'no control plane node is selected: the group masters is empty or excluded by --limit', {
      hint: "pass the cluster's inventory with -i, and check --limit",
    });
  const failures: { readonly host: string; readonly error: KplayError }[] = [];
  for (const host of hosts) {
    const scope = project.hostScope(host, cwd);
    const variable = (name: string): string | undefined => {
      const value = scope.lookup(name);
      return value === undefined || value === null || value === '' ? undefined : str(value);
    };
    const path = `${variable('pki_config_dir') ?? variable('kube_dir') ?? '/etc/kubernetes'}/admin.conf`;
    try {
      const { text, login } = await readAsRoot(host.name, scope, path, settings, io);
      const access = adminAccessOf(parseKubeconfig(text, path));
      for (const failure of failures) io.emit({ type: 'warning', message: `skipped ${failure.host}: ${failure.error.message}` });
      return {
        // The admin.conf of an adopted cluster may name 127.0.0.1.
        access: { ...access, server: variable('kube_server') ?? access.server },
        async withApi(work) {
          await using links = new HostLinks(login, io);
          using api = await Kubernetes.connect(await links.to(host.name, scope).tunnel(), { kubeconfig: path });
          return await work(api);
        },
      };
    } catch (error) {
      io.signal.throwIfAborted();
      if (!(error instanceof KplayError)) throw error;
      failures.push({ host: host.name, error });
    }
  }
  const isAbsent = failures.every(({ error }) => error.fields?.['missing'] === true);
  throw new KplayError('E_STATE', isAbsent ? 'the cluster does not exist yet' : 'cannot read the kubeconfig from any control plane node', {
    detail: failures.map(({ host, error }) => `${host}: ${error.message}${error.hint ? ` (${error.hint})` : ''}`).join('\n'),
    hint: isAbsent ? 'bootstrap it with the same inventory: kplay run site.yaml' : 'check the hosts with: kplay status',
  });
};

/** Becomes root only if the login cannot read the file: root's hosts may have no sudo. `login` is the settings that worked. */
const readAsRoot = async (
  host: string,
  scope: Scope,
  path: string,
  settings: Settings,
  io: Io,
): Promise<{ readonly text: string; readonly login: Settings }> => {
  const read = async (how: Settings) => {
    await using links = new HostLinks(how, io);
    return await links.to(host, scope).run(readScript(path), READ_MS);
  };
  const first = await read(settings);
  const login = first.rc === DENIED ? { ...settings, become: true } : settings;
  const { rc, stdout, stderr } = first.rc === DENIED ? await read(login) : first;
  if (rc === 0) return { text: stdout.toString(), login };
  if (rc === MISSING) throw new KplayError('E_STATE', `${path} does not exist`, { fields: { missing: true } });
  throw new KplayError('E_PROBE', `${path} cannot be read: ${rc === DENIED ? 'permission denied' : stderr.toString().trim()}`, {
    hint: 'log in as root, or as a user who may use sudo',
  });
};

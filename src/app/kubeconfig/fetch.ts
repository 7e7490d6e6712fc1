import { type AdminAccess, adminAccessOf, parseKubeconfig } from '../../cluster/kubeconfig.ts';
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

/**
 * From the first control plane node that has an admin.conf. It is read outside of any play, so the key reaches no journal and no report.
 */
export const fetchAdminAccess = async (project: Project, settings: Settings, io: Io, cwd: string): Promise<AdminAccess> => {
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
      const access = adminAccessOf(parseKubeconfig(await readAsRoot(host.name, scope, path, settings, io), path));
      for (const failure of failures) io.emit({ type: 'warning', message: `skipped ${failure.host}: ${failure.error.message}` });
      // The admin.conf of an adopted cluster may name 127.0.0.1.
      return { ...access, server: variable('kube_server') ?? access.server };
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

/** Becomes root only if the login cannot read the file: root's hosts may have no sudo. */
const readAsRoot = async (host: string, scope: Scope, path: string, settings: Settings, io: Io): Promise<string> => {
  const read = async (how: Settings) => {
    await using links = new HostLinks(how, io);
    return await links.to(host, scope).run(readScript(path), READ_MS);
  };
  const first = await read(settings);
  const { rc, stdout, stderr } = first.rc === DENIED ? await read({ ...settings, become: true }) : first;
  if (rc === 0) return stdout.toString();
  if (rc === MISSING) throw new KplayError('E_STATE', `${path} does not exist`, { fields: { missing: true } });
  throw new KplayError('E_PROBE', `${path} cannot be read: ${rc === DENIED ? 'permission denied' : stderr.toString().trim()}`, {
    hint: 'log in as root, or as a user who may use sudo',
  });
};

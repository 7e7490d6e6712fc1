import { type ClusterAccess, contextName, kubeconfigText } from '../../cluster/kubeconfig.ts';
import { issueToken, revokeTokens, type TokenRequest } from '../../cluster/personal-tokens.ts';
import { KplayError } from '../../model/errors.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { type Admin, fetchAdmin } from '../../app/kubeconfig/fetch.ts';
import { mergeKubeconfig } from '../../app/kubeconfig/merge.ts';
import { type PersonalFlags, personalRequestOf } from '../../app/kubeconfig/personal.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { kubeconfigOutput } from '../../app/settings/definitions/commands.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { hostSettings } from '../../app/settings/settings.ts';
import { Project } from '../../app/project/project.ts';
import { withReports } from '../../app/output/reports.ts';
import type { System } from '../../app/system.ts';

export type KubeconfigFlags = Options & PersonalFlags & ValuesOf<typeof kubeconfigOutput.options>;

/** Shorter than for runs: the next control plane node will do. */
const CONNECT_MS = 5000;

/** `kplay kubeconfig`. It changes no host, so it takes no lock. */
export const printKubeconfig = async ({ merge, clusterName, ...flags }: KubeconfigFlags, system: System): Promise<number> => {
  if (clusterName?.trim() === '') throw new KplayError('E_USAGE', '--name is empty');
  const request = personalRequestOf(flags);
  const config = await loadConfig(system.cwd, system.env);
  const settings = await hostSettings({ ...flags, timeoutMs: flags.timeoutMs ?? config.timeoutMs ?? CONNECT_MS }, config, system);
  return await withReports(settings, 'none', system, async io => {
    const project = new Project(settings);
    try {
      const admin = await fetchAdmin(project, settings, io, system.cwd);
      if (request?.action === 'revoke') return await revokeAccess(admin, request.person, system);
      const found = request === undefined ? admin.access : await issueAccess(admin, request, system);
      const access = { ...found, cluster: clusterName ?? found.cluster };
      if (!merge) {
        io.write(kubeconfigText(access));
        return 0;
      }
      const context = contextName(access);
      const { file, current = context } = mergeKubeconfig(access, system);
      const next = current === context ? 'It is the current context.' : sh`To switch to it: kubectl config use-context ${context}`;
      system.stderr.write(`Wrote the context ${context} to ${file}. ${next}\n`);
      return 0;
    } finally {
      project.close();
    }
  });
};

const issueAccess = async (admin: Admin, request: TokenRequest, { stderr }: System): Promise<ClusterAccess> => {
  const { token, expires, role } = await admin.withApi(api => issueToken(api, request));
  stderr.write(`${request.person} has the ClusterRole ${role}. The token expires at ${expires}.\n`);
  return { ...admin.access, user: request.person, credentials: { token } };
};

const revokeAccess = async (admin: Admin, person: string, { stderr }: System): Promise<number> => {
  if (!(await admin.withApi(api => revokeTokens(api, person))))
    throw new KplayError('E_STATE', `the cluster has no user ${person}`, {
      hint: 'list the users with: kubectl -n kplay-users get serviceaccounts',
    });
  stderr.write(`Revoked all tokens of ${person}.\n`);
  return 0;
};

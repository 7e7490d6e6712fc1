import { contextName, kubeconfigText } from '../../cluster/kubeconfig.ts';
import { KplayError } from '../../model/errors.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { fetchAdminAccess } from '../../app/kubeconfig/fetch.ts';
import { mergeKubeconfig } from '../../app/kubeconfig/merge.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { kubeconfigOutput } from '../../app/settings/definitions/commands.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { hostSettings } from '../../app/settings/settings.ts';
import { Project } from '../../app/project/project.ts';
import { withReports } from '../../app/output/reports.ts';
import type { System } from '../../app/system.ts';

export type KubeconfigFlags = Options & ValuesOf<typeof kubeconfigOutput.options>;

/** Shorter than for runs: the next control plane node will do. */
const CONNECT_MS = 5000;

/** `kplay kubeconfig`. It changes no host, so it takes no lock. */
export const printKubeconfig = async ({ merge, clusterName, ...flags }: KubeconfigFlags, system: System): Promise<number> => {
  if (clusterName?.trim() === '') throw new KplayError('E_USAGE', '--name is empty');
  const config = await loadConfig(system.cwd, system.env);
  const settings = await hostSettings({ ...flags, timeoutMs: flags.timeoutMs ?? config.timeoutMs ?? CONNECT_MS }, config, system);
  return await withReports(settings, 'none', system, async io => {
    const project = new Project(settings);
    try {
      const found = await fetchAdminAccess(project, settings, io, system.cwd);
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

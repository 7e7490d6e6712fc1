import { dirname, join, relative, resolve } from 'node:path';
import { inventoryText } from '../../cluster/init/inventory-file.ts';
import { type Layout, planLayout } from '../../cluster/init/layout.ts';
import type { Platform } from '../../cluster/init/platform.ts';
import { initRequest } from '../../cluster/init/request.ts';
import { findingLines } from '../../cluster/preflight/finding.ts';
import { preflight } from '../../cluster/preflight/preflight.ts';
import { KplayError } from '../../model/errors.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { EXIT } from '../../app/exit-codes.ts';
import { requireNewFile, writeInventory } from '../../app/init/files.ts';
import { platformSecretFile, vaultOptions } from '../../app/init/platform-secret.ts';
import { type Failed, Survey } from '../../app/init/survey.ts';
import { parseTargets } from '../../app/init/targets.ts';
import { errorText } from '../../app/output/error-text.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { newCluster } from '../../app/settings/definitions/init.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { hostSettings } from '../../app/settings/settings.ts';
import { passwordSources } from '../../app/settings/vault-passwords.ts';
import { HostLinks } from '../../app/connections/host-links.ts';
import { withReports } from '../../app/output/reports.ts';
import type { System } from '../../app/system.ts';
import { escapeControls } from '../../model/text/controls.ts';
import { becomeFindings, connectionVariables, repeatedOptions } from '../../app/init/connection-options.ts';

export type InitFlags = Options & ValuesOf<typeof newCluster.options>;

/** `kplay init`: inspects the hosts, changes nothing on them, and writes an inventory. */
export const initCluster = async (name: string, words: readonly string[], flags: InitFlags, system: System): Promise<number> => {
  const targets = parseTargets(words);
  const request = initRequest(name, targets.length, flags);
  const file = resolve(system.cwd, flags.directory ?? 'inventories', name);
  requireNewFile(file);
  const config = await loadConfig(system.cwd, system.env);
  const { platform } = request;
  const secretFiles =
    platform.secretGroup === undefined ? [] : [await platformSecretFile(dirname(file), platform.secretGroup, flags, system)];
  // Nothing is decrypted, so the vault password is not asked for again.
  const settings = await hostSettings({ ...flags, vaultIds: [], vaultPasswordFiles: [], askVaultPass: false }, config, system);
  return await withReports(settings, 'none', system, async io => {
    await using links = new HostLinks(settings, io);
    const survey = new Survey(links, settings.forks);
    const results = await survey.inspect(targets);
    const failed = results.filter(result => 'error' in result);
    if (failed.length > 0) {
      system.stderr.write(escapeControls(errorText(unreachableError(failed, targets.length), () => undefined)));
      return EXIT.unreachable;
    }
    const reached = results.filter(result => 'host' in result);
    const surveyed = reached.map(({ host }) => host);
    const layout = await survey.probe(planLayout(request, surveyed), reached);
    io.signal.throwIfAborted();
    const unignored = writeInventory(file, inventoryText(request, layout, connectionVariables(flags)), secretFiles);

    const shown = file.startsWith(`${system.cwd}/`) ? relative(system.cwd, file) : file;
    const warnings = findingLines([...becomeFindings(layout, reached), ...preflight(layout).filter(({ check }) => check !== 'root')]);
    const gitignore = join(dirname(shown), '.gitignore');
    const ignoreHint = `${gitignore} already exists and was not changed. Add ${unignored.join(' ')} to keep keys out of git.`;
    for (const message of [...warnings, ...(unignored.length > 0 ? [ignoreHint] : [])]) io.emit({ type: 'warning', message });
    const options = repeatedOptions(flags, reached);
    io.write(summary(shown, layout, warnings.length > 0, options));
    const vault = secretFiles.length === 0 ? [] : vaultOptions(flags, passwordSources({}, config, system.cwd).length > 0);
    if (platform.parts.length > 0) io.write(platformSummary(shown, platform, [...options, ...vault]));
    return 0;
  });
};

const unreachableError = (failed: readonly Failed[], total: number): KplayError =>
  new KplayError('E_CONNECT', `cannot inspect ${failed.length} of ${total} hosts; nothing was written`, {
    detail: failed.map(({ target, error }) => `${target.label}: ${error.message}`).join('\n'),
    hint: [...new Set(failed.flatMap(({ error }) => error.hint ?? []))].join('\n        ') || undefined,
  });

const summary = (file: string, { hosts, kubeVersion, vip }: Layout, hasWarnings: boolean, options: readonly string[]): string => {
  const names = (chosen: Layout['hosts']): string =>
    chosen.length > 6 ? `${chosen.length} hosts` : chosen.map(({ name }) => name).join(', ');
  const inventory = ['-i', file, ...options];
  return [
    `Wrote ${file}: Kubernetes ${kubeVersion}, API at ${vip || hosts[0]?.address}`,
    `  control plane: ${names(hosts.filter(host => host.isControlPlane))}`,
    `  workloads:     ${names(hosts.filter(host => host.isWorker))}`,
    '',
    `Nothing was changed on the hosts. ${hasWarnings ? 'Resolve the warnings, then' : 'Next,'} install the cluster and get its kubeconfig:`,
    sh`  kplay run ${inventory} site.yaml`,
    sh`  kplay kubeconfig ${inventory} --merge`,
    '',
  ].join('\n');
};

const platformSummary = (file: string, { groups, blanks }: Platform, options: readonly string[]): string => {
  const required = [...groups.map(({ name }) => `[${name}]`), ...blanks.filter(({ isRequired }) => isRequired).map(({ name }) => name)];
  const first = required.length === 0 ? '' : `set ${new Intl.ListFormat('en-GB').format(required)} in the inventory, and `;
  return `Then ${first}install the platform:\n${sh`  kplay run -i ${file} ${options} platform.yaml`}\n`;
};

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { bundleLockPath } from '../../cluster/artifacts/bundle.ts';
import { ARCHITECTURES } from '../../cluster/artifacts/table.ts';
import { KplayError } from '../../model/errors.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { bundling } from '../../app/settings/definitions/commands.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { runSettings } from '../../app/settings/settings.ts';
import { withReports } from '../../app/output/reports.ts';
import type { System } from '../../app/system.ts';

type BundleFlags = Options & ValuesOf<typeof bundling.options>;

/** `kplay bundle`: runs bundle.yaml, so that images and versions come from the same variables as in site.yaml. It connects to no host. */
export const writeBundle = async (output: string, { arch = ['amd64'], ...flags }: BundleFlags, system: System): Promise<number> => {
  if (arch.length === 0 || arch.some(name => !ARCHITECTURES.some(known => known === name)))
    throw new KplayError('E_USAGE', `invalid --arch '${arch.join(',')}'`, { hint: `use one or more of ${ARCHITECTURES.join(',')}` });
  const directory = resolve(system.cwd, output);
  const extraVars = [...(flags.extraVars ?? []), JSON.stringify({ bundle_output: directory, bundle_architectures: arch })];
  const settings = await runSettings(['bundle.yaml'], { ...flags, extraVars }, await loadConfig(system.cwd, system.env), system);
  const code = await withReports(settings, 'lines', system, async io =>
    (await import('../../app/run/playbooks.ts')).runPlaybooks(settings, io),
  );
  if (code === 0 && !existsSync(bundleLockPath(directory)))
    throw new KplayError('E_INVENTORY', 'no bundle was written: the inventory has no hosts in the group masters', {
      hint: "pass the cluster's inventory with -i",
    });
  return code;
};

import { randomBytes } from 'node:crypto';
import { hostname } from 'node:os';
import { resolve } from 'node:path';
import { realClock } from '../../app/clock.ts';
import { type KubeconfigOptions, kubeconfigOf, withLocalApi } from '../../app/connections/local-api.ts';
import { loadConfig } from '../../app/settings/config.ts';
import type { operating } from '../../app/settings/definitions/commands.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import { hostSettings } from '../../app/settings/settings.ts';
import { withReports } from '../../app/output/reports.ts';
import type { System } from '../../app/system.ts';
import { escapeControls } from '../../model/text/controls.ts';

type OperateFlags = Options & ValuesOf<typeof operating.options> & KubeconfigOptions;

/** `kplay operate`: runs until it is interrupted. */
export const operateClusters = async (flags: OperateFlags, system: System): Promise<number> => {
  const config = await loadConfig(system.cwd, system.env);
  const settings = await hostSettings(flags, config, system);
  const { namespace, inventories = resolve(system.cwd, 'inventories') } = flags;
  const kubeconfig = kubeconfigOf(flags, system.env);
  return await withReports(settings, 'none', system, async io => {
    const [{ operate }, { sshDriver }] = await Promise.all([
      import('../../app/operator/operate.ts'),
      import('../../app/operator/ssh-driver.ts'),
    ]);
    const log = (message: string): void => io.write(`${realClock.now().toISOString()} ${escapeControls(message)}\n`);
    const driver = sshDriver({ flags, config, system, io, inventories, kubeconfig, namespace, log });
    const identity = `${hostname()}-${process.pid}-${randomBytes(3).toString('hex')}`;
    await withLocalApi(kubeconfig, io.signal, api =>
      operate({ api, namespace, lease: { name: 'kplay-operate', namespace, identity }, driver, log }),
    );
    return 0;
  });
};

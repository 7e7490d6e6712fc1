import type { System } from '../../app/system.ts';
import { type ConvergeFlags, runJob } from '../../app/converge/job.ts';

/** `kplay converge`. */
export const convergePlaybooks = async (names: readonly string[], flags: ConvergeFlags, system: System): Promise<number> => {
  if ((flags.textfile ?? flags.webhookFile) === undefined) return await runJob(names, flags, system);
  const { withNotifications } = await import('../../app/converge/notify.ts');
  return await withNotifications(names, flags, system, listener => runJob(names, flags, system, listener));
};

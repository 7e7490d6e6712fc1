import { configWithOrigins } from '../../app/settings/config.ts';
import type { configDump } from '../../app/settings/definitions/commands.ts';
import type { Options } from '../../app/settings/definitions/index.ts';
import type { ValuesOf } from '../../app/settings/option.ts';
import type { System } from '../../app/system.ts';
import { effectiveSettings } from '../../app/settings/effective.ts';

/** `kplay config dump`. */
export const dumpConfig = async (
  flags: Options & ValuesOf<typeof configDump.options>,
  { cwd, env, stdout, stderr }: System,
): Promise<number> => {
  const { config, origins } = await configWithOrigins(cwd, env);
  for (const message of config.warnings) stderr.write(`[WARNING]: ${message}\n`);
  const settings = effectiveSettings(flags, config, origins).filter(({ from }) => flags.onlyChanged !== true || from !== 'default');
  if (flags.asJson === true) stdout.write(`${JSON.stringify(settings, undefined, 2)}\n`);
  else for (const { name, value, from } of settings) stdout.write(`${name} (${from}) = ${value}\n`.replace(/ +$/m, ''));
  return 0;
};

import { withoutAnyUrlCredentials } from '../../ansible/galaxy/url-credentials.ts';
import { configWithOrigins } from '../../app/settings/config.ts';
import type { configDump } from '../../app/settings/definitions/commands.ts';
import { OPTIONS, type Options } from '../../app/settings/definitions/index.ts';
import type { Option, ValuesOf } from '../../app/settings/option.ts';
import { galaxyPaths, systemInventory, merge } from '../../app/settings/settings.ts';
import type { System } from '../../app/system.ts';

interface Setting {
  readonly name: string;
  readonly value: string;
  readonly from: string;
}

/** `kplay config dump`: what can be set elsewhere than on the command line, and what a run with these options would take. */
export const dumpConfig = async (
  flags: Options & ValuesOf<typeof configDump.options>,
  { cwd, env, stdout, stderr }: System,
): Promise<number> => {
  const { config, origins } = await configWithOrigins(cwd, env);
  for (const message of config.warnings) stderr.write(`[WARNING]: ${message}\n`);
  const merged = merge(flags, config);
  const values: Readonly<Record<string, unknown>> = {
    ...merged,
    ...galaxyPaths(merged),
    inventory: merged.inventory ?? systemInventory(),
  };
  const given: Readonly<Record<string, unknown>> = flags;
  const settings = Object.entries<Option>(OPTIONS)
    .filter(([, { config: key, ansible }]) => key !== undefined || ansible !== undefined)
    .map(([name, option]): Setting => {
      const typed = given[name] === undefined ? undefined : option.flag?.match(/--[\w-]+/g)?.at(-1);
      return { name: nameOf(option), value: textOf(values[name], option), from: typed ?? origins[name] ?? 'default' };
    })
    .filter(({ from }) => flags.onlyChanged !== true || from !== 'default');
  if (flags.asJson === true) stdout.write(`${JSON.stringify(settings, undefined, 2)}\n`);
  else for (const { name, value, from } of settings) stdout.write(`${name} (${from}) = ${value}\n`.replace(/ +$/m, ''));
  return 0;
};

/** As it is written in kplay.config.yaml, else in ansible.cfg. */
const nameOf = ({ config, ansible: [section, name] = ['', ''] }: Option): string => config ?? `[${section}] ${name}`;

const textOf = (value: unknown, { type, isSecret = false }: Option): string => {
  if (value === undefined) return '';
  if (isSecret) return '(not shown)';
  const text = type.toConfig?.(value) ?? (Array.isArray(value) ? value.join(', ') : String(value));
  return withoutPasswords(text);
};
/** Addresses and arguments of ssh may hold some. */
const withoutPasswords = (text: string): string =>
  withoutAnyUrlCredentials(text).replaceAll(/(sshpass\s+-p\s*)(?:'[^']*'|"[^"]*"|\S+)/g, '$1***');

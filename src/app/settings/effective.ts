import { withoutAnyUrlCredentials } from '../../ansible/galaxy/url-credentials.ts';
import { OPTIONS, type Options } from './definitions/index.ts';
import type { Option } from './option.ts';
import { galaxyPaths, systemInventory, merge } from './settings.ts';
import type { Config } from './config.ts';

interface Setting {
  readonly name: string;
  readonly value: string;
  readonly from: string;
}

/** Each setting that a config file or the environment can set, with the value that a run would use. Secrets are redacted. */
export const effectiveSettings = (flags: Options, config: Config, origins: Readonly<Record<string, string>>): readonly Setting[] => {
  const merged = merge(flags, config);
  const values: Readonly<Record<string, unknown>> = {
    ...merged,
    ...galaxyPaths(merged),
    inventory: merged.inventory ?? systemInventory(),
  };
  const given: Readonly<Record<string, unknown>> = flags;
  return Object.entries<Option>(OPTIONS)
    .filter(([, { config: key, ansible }]) => key !== undefined || ansible !== undefined)
    .map(([name, option]): Setting => {
      const typed = given[name] === undefined ? undefined : option.flag?.match(/--[\w-]+/g)?.at(-1);
      return { name: nameOf(option), value: textOf(values[name], option), from: typed ?? origins[name] ?? 'default' };
    });
};

/** The key in kplay.config.yaml, or else in ansible.cfg. */
const nameOf = ({ config, ansible: [section, name] = ['', ''] }: Option): string => config ?? `[${section}] ${name}`;

const textOf = (value: unknown, { type, isSecret = false }: Option): string => {
  if (value === undefined) return '';
  if (isSecret) return '(not shown)';
  const text = type.toConfig?.(value) ?? (Array.isArray(value) ? value.join(', ') : String(value));
  return withoutPasswords(text);
};
/** URLs and SSH arguments may contain passwords. */
const withoutPasswords = (text: string): string =>
  withoutAnyUrlCredentials(text).replaceAll(/(sshpass\s+-p\s*)(?:'[^']*'|"[^"]*"|\S+)/g, '$1***');

import { parse, stringify, TomlError, type TomlTable, type TomlValue } from 'smol-toml';
import { KplayError } from '../../model/errors.ts';
import type { Change } from '../../model/module.ts';
import { HIDDEN, namesSecret } from '../../model/secrets.ts';
import type { Login } from './sources.ts';

export interface ContainerdSettings {
  /** The config version of a file that has none: containerd 1 reads only 2. */
  readonly version: 2 | 3;
  readonly sandboxImage: string;
  readonly systemdCgroup: boolean;
  readonly restrictOomScoreAdj: boolean;
  readonly hostsDirectory: string;
  /** Whether pulls depend on files in `hostsDirectory`. */
  readonly needsHosts: boolean;
  readonly cniBinDirectory: string;
  readonly cniConfDirectory: string;
  readonly logins: ReadonlyMap<string, Login>;
  /** The user's additions, which win. Integers are bigints. */
  readonly extra: TomlTable;
}
export interface MergedConfig {
  /** The old text itself if there are no changes. */
  readonly text: string;
  /** One for each key, without secrets. */
  readonly changes: readonly Change[];
}

export const WRITTEN_BY_KPLAY = '# Written by kplay.';
const CRI = 'io.containerd.grpc.v1.cri';
const CRI_RUNTIME = 'io.containerd.cri.v1.runtime';
const CRI_IMAGES = 'io.containerd.cri.v1.images';
const RUNC = 'io.containerd.runc.v2';

const isTable = (value: TomlValue | undefined): value is TomlTable =>
  typeof value === 'object' && !Array.isArray(value) && !(value instanceof Date);
const valueAt = (table: TomlTable, ...path: readonly string[]): TomlValue | undefined =>
  path.reduce<TomlValue | undefined>((value, key) => (isTable(value) && Object.hasOwn(value, key) ? value[key] : undefined), table);
const refusal = (message: string, hint: string): KplayError => new KplayError('E_STATE', message, { hint });

/** Creates the tables that are missing. */
const tableAt = (root: TomlTable, ...path: readonly string[]): TomlTable =>
  path.reduce((table, key) => {
    const child = valueAt(table, key) ?? (Object.create(null) as TomlTable);
    if (!isTable(child)) throw refusal(`${key} is not a table`, 'correct the file, or runtime_containerd_config');
    table[key] = child;
    return child;
  }, root);

const mergeInto = (table: TomlTable, more: TomlTable): void => {
  for (const [key, value] of Object.entries(more))
    if (isTable(value)) mergeInto(tableAt(table, key), value);
    else table[key] = value;
};

const parseToml = (text: string): TomlTable => {
  try {
    return parse(text, { integersAsBigInt: true });
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    // The library's message quotes lines of the file, which may hold a password.
    throw refusal(`invalid TOML at line ${error.line}, column ${error.column}`, 'correct the file, or move it away');
  }
};

/** Docker's package disables the CRI plugin, which the kubelet needs. */
const enableCri = (config: TomlTable): void => {
  const disabled = config['disabled_plugins'];
  if (Array.isArray(disabled))
    config['disabled_plugins'] = disabled.filter(name => !['cri', CRI, CRI_RUNTIME, CRI_IMAGES].includes(String(name)));
};

/** Version 1, which needs no `version` key, names plugins differently. A file that names none means the same in every version. */
const settleVersion = (config: TomlTable, fallback: number): number => {
  const version = Number(config['version'] ?? 1);
  if ([2, 3, 4].includes(version)) return version;
  if (version !== 1) throw refusal(`config version ${String(config['version'])} is not supported`, 'use version 2, 3 or 4');
  const { plugins, disabled_plugins: disabled = [], required_plugins: required = [] } = config;
  const names = [isTable(plugins) ? Object.keys(plugins) : [], disabled, required].flat().map(String);
  if (names.some(name => !name.startsWith('io.containerd.')))
    throw refusal(
      'config version 1 is not supported',
      'convert the file to version 2 or later, with `containerd config migrate` of containerd 2',
    );
  const settled = names.includes(CRI) ? 2 : fallback;
  config['version'] = BigInt(settled);
  return settled;
};

/** Every runtime that runc's shim starts, such as NVIDIA's, gets cgroup paths in the format of the kubelet's one driver. */
const setCgroupDriver = (plugin: TomlTable, isSystemd: boolean): void => {
  if (isSystemd) tableAt(plugin, 'containerd', 'runtimes', 'runc')['runtime_type'] ||= RUNC;
  const runtimes = valueAt(plugin, 'containerd', 'runtimes');
  for (const [name, runtime] of Object.entries(isTable(runtimes) ? runtimes : {})) {
    if (!isTable(runtime) || (name !== 'runc' && runtime['runtime_type'] !== RUNC)) continue;
    if ((valueAt(runtime, 'options', 'SystemdCgroup') ?? false) !== isSystemd) tableAt(runtime, 'options')['SystemdCgroup'] = isSystemd;
  }
};

const setCni = (cni: TomlTable, version: number, { cniBinDirectory, cniConfDirectory }: ContainerdSettings): void => {
  cni['conf_dir'] = cniConfDirectory;
  if (version === 2 && cni['bin_dirs'] === undefined) {
    cni['bin_dir'] = cniBinDirectory;
    return;
  }
  // containerd 2.1 to 2.3 refuse to have both keys, and 2.4 reads only the list.
  const known = [cni['bin_dirs'] ?? [], cni['bin_dir'] || []].flat();
  cni['bin_dirs'] = known.includes(cniBinDirectory) ? known : [cniBinDirectory, ...known];
  if (cni['bin_dir'] || version === 2) delete cni['bin_dir'];
};

const setRegistry = (registry: TomlTable, { hostsDirectory, needsHosts, logins }: ContainerdSettings): void => {
  const { mirrors, configs, config_path: path } = registry;
  const hasMirrors = isTable(mirrors) && Object.keys(mirrors).length > 0;
  const hasTls = isTable(configs) && Object.keys(configs).some(host => valueAt(configs, host, 'tls') !== undefined);
  if (!hasMirrors && !hasTls) {
    const known = typeof path === 'string' && path !== '' ? path.split(':') : [];
    registry['config_path'] = (known.includes(hostsDirectory) ? known : [hostsDirectory, ...known]).join(':');
  } else if (needsHosts)
    throw refusal(
      `containerd refuses registry.${hasMirrors ? 'mirrors' : 'configs.*.tls'} beside registry.config_path, which the cluster's registries need`,
      `move these settings to hosts.toml files in ${hostsDirectory}`,
    );
  // Not as a header in hosts.toml: this way containerd also answers token challenges, and a pod's imagePullSecrets take precedence.
  for (const [host, login] of logins) Object.assign(tableAt(registry, 'configs', host, 'auth'), login);
};

const applySettings = (config: TomlTable, settings: ContainerdSettings): void => {
  enableCri(config);
  const version = settleVersion(config, settings.version);
  mergeInto(config, settings.extra);
  const runtime = tableAt(config, 'plugins', version === 2 ? CRI : CRI_RUNTIME);
  const images = tableAt(config, 'plugins', version === 2 ? CRI : CRI_IMAGES);
  if (version === 2) images['sandbox_image'] = settings.sandboxImage;
  else tableAt(images, 'pinned_images')['sandbox'] = settings.sandboxImage;
  if (settings.restrictOomScoreAdj) runtime['restrict_oom_score_adj'] = true;
  setCgroupDriver(runtime, settings.systemdCgroup);
  // When containerd 2 converts version 2, runtimes under the new name replace all those under the old one.
  if (version === 2 && valueAt(config, 'plugins', CRI_RUNTIME, 'containerd', 'runtimes') !== undefined)
    setCgroupDriver(tableAt(config, 'plugins', CRI_RUNTIME), settings.systemdCgroup);
  setCni(tableAt(runtime, 'cni'), version, settings);
  setRegistry(tableAt(images, 'registry'), settings);
  mergeInto(config, settings.extra);
};

const toToml = (table: TomlTable): string => stringify(table, { numbersAsFloat: true });
const isSecret = (key: string): boolean => namesSecret(key) || /^(?:auths?|headers?|env)$/i.test(key);

const differences = (before: TomlValue | undefined, after: TomlValue | undefined, path: readonly string[]): readonly Change[] => {
  if (isTable(after) && (before === undefined || isTable(before))) {
    const old = before ?? {};
    const keys = new Set([...Object.keys(old), ...Object.keys(after)]);
    return [...keys].flatMap(key => differences(valueAt(old, key), valueAt(after, key), [...path, key]));
  }
  const [old = null, now = null] = [before, after].map(value =>
    value === undefined
      ? null
      : toToml({ value })
          .replace(/^value = /, '')
          .trim(),
  );
  if (old === now) return [];
  const shown = (text: string | null): string | null =>
    text !== null && (path.some(isSecret) || /\n|:\/\/\S*@/.test(text)) ? HIDDEN : text;
  return [{ key: path.map(key => (/^[\w-]+$/.test(key) ? key : JSON.stringify(key))).join('.'), before: shown(old), after: shown(now) }];
};

/** Puts kplay's settings into containerd's config.toml and keeps all others. A rewritten file loses its comments. Fails with E_STATE. */
export const mergeContainerdConfig = (old: string, settings: ContainerdSettings): MergedConfig => {
  const config = parseToml(old);
  applySettings(config, settings);
  const changes = differences(parseToml(old), config, []);
  return {
    changes,
    text: changes.length === 0 ? old : `${WRITTEN_BY_KPLAY} Other settings are kept, comments are not.\n${toToml(config)}`,
  };
};

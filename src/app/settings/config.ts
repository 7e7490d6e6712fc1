import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { existsSync, readFileSync, statSync } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import { decodeIni, decodeText } from '../../model/text/decode-text.ts';
import type { ServerSettings } from '../../ansible/galaxy/server.ts';
import { readIni } from './ansible-cfg.ts';
import { OPTIONS, type Options } from './definitions/index.ts';
import type { Option } from './option.ts';
import { UNSUPPORTED } from './unsupported-settings.ts';
import type { Env } from '../system.ts';

/** Settings from config files and the environment. The command line overrides them. */
export interface Config extends Options {
  /** Directory of the config file that was found; playbooks are looked up beside it. */
  readonly dir?: string;
  /** The config file that was found. */
  readonly file?: string;
  readonly warnings: readonly string[];
}

/** The environment overrides kplay.config.yaml, which overrides ansible.cfg. Fails with E_USAGE or E_YAML. */
export const loadConfig = async (cwd: string, vars: Env): Promise<Config> => (await configWithOrigins(cwd, vars)).config;

/** Like `loadConfig`, and also returns the file or variable that each setting comes from. */
export const configWithOrigins = async (
  cwd: string,
  vars: Env,
): Promise<{ readonly config: Config; readonly origins: Readonly<Record<string, string>> }> => {
  const warnings: string[] = [];
  const cfg = findAnsibleCfg(cwd, vars, warnings);
  const own = findUp(cwd, 'kplay.config.yaml');
  const env = inEnvironment(vars);
  const file = cfg === undefined ? () => undefined : inFile(readCfg(cfg), cfg);
  const fromCfg = cfg === undefined ? {} : optionsFrom(file, dirname(cfg));
  const fromOwn = own === undefined ? {} : await readConfigFile(own);
  const fromEnv = optionsFrom(env, cwd);
  const found = own ?? cfg;
  warnings.push(...checkUnsupported(env, file));
  const all: Readonly<Record<string, Option>> = OPTIONS;
  const originsIn = (options: Options, originOf: (option: Option) => string | undefined): object =>
    Object.fromEntries(Object.keys(options).map(name => [name, originOf(all[name]!)]));
  return {
    config: { ...fromCfg, ...fromOwn, ...fromEnv, ...(found === undefined ? {} : { dir: dirname(found), file: found }), warnings },
    origins: { ...originsIn(fromCfg, () => cfg), ...originsIn(fromOwn, () => own), ...originsIn(fromEnv, option => env(option)?.name) },
  };
};

/** The settings of the named Galaxy servers, from the environment and ansible.cfg. Fails with E_USAGE if one has no URL. */
export const galaxyServers = (names: readonly string[], cwd: string, vars: Env): readonly ServerSettings[] => {
  const cfg = findAnsibleCfg(cwd, vars, []);
  const places = [inEnvironment(vars), ...(cfg === undefined ? [] : [inFile(readCfg(cfg), cfg)])];
  return names.map(name => {
    const section = `galaxy_server.${name}`;
    const find = (key: string): string | undefined =>
      places
        .map(place => place({ ansible: [section, key, `ANSIBLE_GALAXY_SERVER_${name}_${key}`.toUpperCase()] })?.text.trim())
        .find(Boolean);
    const url = find('url');
    if (url === undefined)
      throw new KplayError('E_USAGE', `the Galaxy server ${name} has no URL`, {
        hint: `set url in the section [${section}] of ansible.cfg`,
      });
    const rest = {
      token: find('token'),
      username: find('username'),
      password: find('password'),
      authUrl: find('auth_url'),
      clientId: find('client_id'),
    };
    return { name, url, ...rest };
  });
};

const readConfigFile = async (file: string): Promise<Options> => {
  const { readKplayConfig } = await import('./kplay-config.ts');
  return readKplayConfig(decodeText(readBytes(file), file), file);
};

const readCfg = (file: string): ReturnType<typeof readIni> => readIni(decodeIni(readBytes(file), file), file);
const readBytes = (file: string): Buffer => {
  try {
    return readFileSync(file);
  } catch (cause) {
    throw new KplayError('E_USAGE', `the config file ${file} cannot be read`, { cause });
  }
};
/** The unparsed value of a setting. */
interface RawValue {
  readonly text: string;
  /** For messages. */
  readonly name: string;
}
type Find = (setting: Pick<Option, 'ansible' | 'ansibleFallback'>) => RawValue | undefined;

const inEnvironment =
  (vars: Env): Find =>
  ({ ansible }) => {
    const name = ansible?.[2] ?? '';
    const text = vars[name];
    return text === undefined || text === '' ? undefined : { text, name };
  };
const inFile =
  (sections: ReturnType<typeof readIni>, file: string): Find =>
  ({ ansible, ansibleFallback }) => {
    for (const [section, name] of [ansible, ansibleFallback].filter(place => place !== undefined)) {
      const text = sections.get(section)?.get(name) ?? '';
      if (text !== '') return { text, name: `${name} in ${file}` };
    }
    return undefined;
  };

const optionsFrom = (find: Find, dir: string): Options =>
  Object.fromEntries(
    Object.entries<Option>(OPTIONS).flatMap(([name, option]) => {
      const written = find(option);
      return written ? [[name, option.type.fromText!(written.text, dir, written.name)]] : [];
    }),
  );

/** Throws for a rejected setting, and returns one warning for all ignored ones. The environment overrides the file. */
const checkUnsupported = (env: Find, file: Find): readonly string[] => {
  const without = UNSUPPORTED.flatMap(setting => {
    const written = env(setting) ?? file(setting);
    const isHarmless = (part: string): boolean => setting.harmless.includes(part.trim().toLowerCase());
    if (!written || written.text.split(',').every(isHarmless)) return [];
    if (!setting.refused) return [written.name];
    throw new KplayError('E_USAGE', `${written.name} cannot be ${JSON.stringify(written.text)}: ${setting.docs}`);
  });
  return without.length === 0 ? [] : [`ignoring unsupported settings (see docs/reference/settings.md): ${without.join(', ')}`];
};

/** ANSIBLE_CONFIG, then the nearest ansible.cfg at or above the current directory, then the user's, then the machine's. */
const findAnsibleCfg = (cwd: string, env: Env, warnings: string[]): string | undefined => {
  const named = env['ANSIBLE_CONFIG'];
  if (named !== undefined && named !== '') {
    const path = resolve(cwd, named);
    const file = existsSync(path) && statSync(path).isDirectory() ? join(path, 'ansible.cfg') : path;
    if (existsSync(file)) return file;
    warnings.push(`${file} does not exist, so ANSIBLE_CONFIG is ignored`);
  }
  const near = findUp(cwd, 'ansible.cfg');
  // As in Ansible: another user who can write here must not choose this user's inventory and keys.
  if (near !== undefined && (statSync(dirname(near)).mode & 0o002) !== 0) {
    warnings.push(`${near} is ignored because its directory is world-writable; to use it anyway, set ANSIBLE_CONFIG to its path`);
  } else if (near !== undefined) return near;
  return [join(homedir(), '.ansible.cfg'), '/etc/ansible/ansible.cfg'].find(file => existsSync(file));
};

const findUp = (dir: string, name: string): string | undefined => {
  const file = join(dir, name);
  if (existsSync(file)) return file;
  return dirname(dir) === dir ? undefined : findUp(dirname(dir), name);
};

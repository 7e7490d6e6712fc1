import { resolve } from 'node:path';
import { ANSIBLE_CORE } from '../../model/semantics.ts';
import { type Config, loadConfig } from '../../app/settings/config.ts';
import { galaxyPaths, merge, semanticsOf } from '../../app/settings/settings.ts';
import type { System } from '../../app/system.ts';

/** `--version` of a command, in Ansible's format: scripts parse the core version and the paths. */
export const printVersion = async (command: string, system: System): Promise<number> => {
  system.stdout.write(versionText(command, await loadConfig(system.cwd, system.env), system));
  return 0;
};

type VersionOf = Pick<System, 'cwd' | 'env' | 'home' | 'version'>;
const versionText = (command: string, config: Config, system: VersionOf): string => {
  const { home, version } = system;
  const settings = merge({}, config);
  const lines = [
    `kplay ${command} [core ${ANSIBLE_CORE[semanticsOf(settings, system.cwd, system).semantics]}]`,
    `  config file = ${config.file ?? 'None'}`,
    `  configured module search path = [${settings.modulePath.map(directory => `'${directory}'`).join(', ')}]`,
    `  ansible collection location = ${galaxyPaths(settings).collectionsPath.join(':')}`,
    `  executable location = ${resolve(home, 'bin/kplay')}`,
    `  kplay version = ${version}`,
    `  node version = ${process.versions.node}`,
  ];
  return `${lines.join('\n')}\n`;
};

/** Ansible's opening lines: -v prints the config file, and -vv also the version. */
export const openingText = (command: string, verbosity: number, config: Config, system: VersionOf): string =>
  [
    verbosity > 1 ? versionText(command, config, system) : '',
    verbosity === 0 ? '' : config.file === undefined ? 'No config file found; using defaults\n' : `Using ${config.file} as config file\n`,
  ].join('');

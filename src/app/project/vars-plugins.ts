import { join } from 'node:path';
import type { AnsibleCore } from '../../ansible/python/ansible-core.ts';
import type { VarsPlugins } from '../../ansible/vars/host.ts';
import { fromHome } from '../settings/value-types.ts';
import { hasPlugins } from './plugin-directory.ts';

interface VarsSettings {
  readonly varsPlugins: readonly string[];
  readonly varsPluginsEnabled: readonly string[];
}

/** The vars plugins for a playbook directory; undefined if there is only host_group_vars, which is built in. */
export const varsPlugins = (core: AnsibleCore, settings: VarsSettings, directory: string): VarsPlugins | undefined => {
  const directories = [join(directory, 'vars_plugins'), ...settings.varsPlugins.map(fromHome)];
  const isEnabled = settings.varsPluginsEnabled.some(name => !/^(?:ansible\.builtin\.)?host_group_vars$/.test(name));
  return directories.some(hasPlugins) || isEnabled ? (...asked) => core.variables(...asked) : undefined;
};

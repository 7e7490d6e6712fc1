import { existsSync, readFileSync } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import type { Catalog } from '../../model/catalog.ts';
import { parseYaml } from '../../ansible/yaml/parse.ts';

const FILE = '/etc/ansible/plugin_filters.yml';

/** The catalog without the modules in Ansible's `module_rejectlist`. As in Ansible, rejecting `stat` fails with E_USAGE. */
export const withoutRejectedModules = (catalog: Catalog, file = FILE): Catalog => {
  const rejected = existsSync(file) ? namesIn(file) : [];
  if (rejected.includes('stat'))
    throw new KplayError(
      'E_USAGE',
      `The stat module was specified in the module reject list file, ${file}, but Ansible will not ` +
        'function without the stat module.  Please remove stat from the reject list.',
    );
  if (rejected.length === 0) return catalog;
  const isRejected = (name: string): boolean => rejected.includes(name.replace(/^ansible\.(?:builtin|legacy)\./, ''));
  return { ...catalog, get: name => (isRejected(name) ? undefined : catalog.get(name)) };
};

const namesIn = (file: string): readonly string[] => {
  const { value } = parseYaml(readFileSync(file, 'utf8'), file);
  const names = value instanceof Map ? value.get('module_rejectlist') : undefined;
  return Array.isArray(names) ? names.map(String) : [];
};

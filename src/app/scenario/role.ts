import { basename, join } from 'node:path';
import { readYaml, yamlIn } from './fields.ts';

export const isRole = (directory: string): boolean => yamlIn(join(directory, 'tasks'), 'main') !== undefined;

/** The names that playbooks may use for a role: its directory name and its Galaxy names. */
export const roleNames = (directory: string): readonly string[] => {
  const meta = yamlIn(join(directory, 'meta'), 'main');
  const info = meta === undefined ? undefined : readYaml(meta).get('galaxy_info');
  const word = (key: string): string | undefined => {
    const value = info?.get(key)?.value;
    return typeof value === 'string' && /^[\w-]+$/.test(value) ? value : undefined;
  };
  const short = word('role_name') ?? basename(directory).replace(/^ansible-(role-)?(?=.)/, '');
  const namespace = word('namespace') ?? word('author');
  return [...new Set([basename(directory), short, ...(namespace === undefined ? [] : [`${namespace}.${short}`])])];
};

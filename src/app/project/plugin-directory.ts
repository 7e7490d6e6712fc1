import { readdirSync } from '../../model/files/reads.ts';

/** Are there plugins for Ansible in it? Most projects have no such folder. */
export const hasPlugins = (folder: string): boolean => {
  try {
    return readdirSync(folder).some(name => name.endsWith('.py') && name !== '__init__.py');
  } catch {
    return false;
  }
};

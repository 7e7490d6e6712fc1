import { readdirSync } from '../../model/files/reads.ts';

/** Whether the directory exists and contains Python plugins. */
export const hasPlugins = (folder: string): boolean => {
  try {
    return readdirSync(folder).some(name => name.endsWith('.py') && name !== '__init__.py');
  } catch {
    return false;
  }
};

import { readdirSync } from '../../model/files/reads.ts';

/** Whether the directory exists and contains Python plugins. */
export const hasPlugins = (directory: string): boolean => {
  try {
    return readdirSync(directory).some(name => name.endsWith('.py') && name !== '__init__.py');
  } catch {
    return false;
  }
};

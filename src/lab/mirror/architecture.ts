import type { Architecture } from '../../cluster/artifacts/table.ts';

/** Whether this machine runs programs of that architecture. The mirror has placeholders for the others. */
export const isNative = (architecture: Architecture): boolean => architecture === (process.arch === 'x64' ? 'amd64' : process.arch);

import * as z from 'zod';
import type { ThirdPartyModule } from '../../model/third-party.ts';

/** What is said of everything that others wrote, by its full name or the one that its file in the project has. */
export const foreignInfo = (fullName: string): Omit<ThirdPartyModule, 'kind' | 'run' | 'job'> => {
  const parts = fullName.split('.');
  const name = parts.at(-1)!;
  return {
    name,
    ...(parts.length > 2 && { collections: [parts.slice(0, -1).join('.')] }),
    summary: `A module from ${parts.length > 2 ? parts.slice(0, 2).join('.') : 'the project'}.`,
    args: z.looseObject({}),
    open: true,
    // What it does on a host is not known before.
    disruptive: !/_(?:info|facts)$/.test(name),
    endsPrefetch: true,
  };
};

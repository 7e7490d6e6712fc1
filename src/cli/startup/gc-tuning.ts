import { setFlagsFromString } from 'node:v8';

const MANY_HOSTS = 200;

/**
 * Most of the memory of a run over many hosts is garbage. V8 collects when its heap has doubled. And while hosts wait for their logins it learns that what a
 * task makes lives long, and from then on puts that where it collects seldom. Over few hosts, changing either would only be slower.
 */
const FRUGAL = '--heap-growing-percent=25 --no-allocation-site-pretenuring';
const USUAL = '--heap-growing-percent=0 --allocation-site-pretenuring';

/** Until it is disposed of: a keeper runs one playbook after another, and V8 refuses code that was cached under other flags (code-cache.ts). */
export const tuneGarbageCollection = (hostCount: number): Disposable | undefined => {
  if (hostCount < MANY_HOSTS) return undefined;
  setFlagsFromString(FRUGAL);
  return { [Symbol.dispose]: () => setFlagsFromString(USUAL) };
};

import { setFlagsFromString } from 'node:v8';

const MANY_HOSTS = 200;

interface Tuning {
  readonly flags: string;
  readonly usual: string;
}

/**
 * Most of the memory of a run over many hosts is garbage. V8 collects when its heap has doubled. And while hosts wait for their logins it learns that what a
 * task makes lives long, and from then on puts that where it collects seldom. Over few hosts, changing either would only be slower.
 */
const FRUGAL: Tuning = {
  flags: '--heap-growing-percent=25 --no-allocation-site-pretenuring',
  usual: '--heap-growing-percent=0 --allocation-site-pretenuring',
};
/** A run over few hosts has ended before optimizing most of its functions has paid. The usual numbers are those of one version of V8. */
const PATIENT: Tuning = {
  flags: '--invocation-count-for-maglev=5000 --invocation-count-for-turbofan=50000',
  usual: '--invocation-count-for-maglev=400 --invocation-count-for-turbofan=10000',
};
const PATIENT_VERSION = '13.6.';

/** Until it is disposed of: a daemon runs one playbook after another, and V8 refuses code that was cached under other flags (code-cache.ts). */
export const tuneV8 = (hostCount: number): Disposable | undefined => {
  const tuning = hostCount >= MANY_HOSTS ? FRUGAL : process.versions.v8.startsWith(PATIENT_VERSION) ? PATIENT : undefined;
  if (tuning === undefined) return undefined;
  setFlagsFromString(tuning.flags);
  return { [Symbol.dispose]: () => setFlagsFromString(tuning.usual) };
};

import { readdir, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { makeDirectory } from '../model/files/make-directory.ts';
import { addressNumber, addressText } from '../cluster/ipv4.ts';
import { KplayError } from '../model/errors.ts';
import { down, type Progress } from './index.ts';
import { type Env, type Lab, labDirOf, labFromEnv, parseNetwork } from './lab.ts';
import { tryLock } from './lock.ts';
import { exists, requirePrerequisites } from './prerequisites.ts';
import { run } from './run.ts';

// Each test has a lab of its own: a part of the tests' network, and a directory named for it beside that of the user's lab. Who holds the lock of the part
// owns both, so a directory whose lock is free was left by a process that is gone.

const NETWORKS = '10.89.24.0/22';
const PREFIX = 26;
/** What has room in a network of that size. */
export const MAX_HOSTS = 52;

/** A lab that nobody else has. It goes with all that is in it, unless it is kept. */
export interface TestLab extends AsyncDisposable {
  readonly lab: Lab;
  keep(): Promise<void>;
}

const stemOf = (env: Env): string => `${labDirOf(env)}-test-`;
const labAt = (address: string, env: Env): Lab =>
  labFromEnv({ ...env, KPLAY_LAB_DIR: `${stemOf(env)}${address}`, KPLAY_LAB_NETWORK: `${address}/${PREFIX}` });
const keptMarkOf = ({ dir }: Lab): string => join(dir, 'kept');
const quiet: Progress = () => undefined;

/** Takes the first network that is free, and makes the lab's directory. No host boots yet. */
export const reserveLab = async (env: Env): Promise<TestLab> => {
  await requirePrerequisites(['ip', 'iptables']);
  const range = env['KPLAY_TEST_NETWORK'] ?? NETWORKS;
  for (const address of partsOf(range)) {
    const lock = await tryLock(address);
    if (!lock) continue;
    const lab = labAt(address, env);
    if (!(await exists(lab.dir)) && !(await isInUse(lab))) return await owned(lab, lock);
    lock[Symbol.dispose]();
  }
  throw new KplayError('E_LAB', `no network is free in ${range}`, {
    hint: 'remove kept test hosts with kplay test --down, or set KPLAY_TEST_NETWORK to another range, such as 10.90.0.0/22',
  });
};

const partsOf = (range: string): readonly string[] => {
  const [network, prefix] = parseNetwork(range, 'KPLAY_TEST_NETWORK');
  if (prefix > PREFIX)
    throw new KplayError('E_USAGE', `KPLAY_TEST_NETWORK is too small: ${range}`, { hint: `each test needs a /${PREFIX}` });
  return Array.from({ length: 2 ** (PREFIX - prefix) }, (_, i) => addressText(network + i * 2 ** (32 - PREFIX)));
};

/** Whether a device of this machine, up or not, has a network that shares addresses with the lab's. */
const isInUse = async ({ network, prefix }: Lab): Promise<boolean> =>
  [...(await run('ip', ['-4', '-o', 'address'])).matchAll(/ inet ([\d.]+)\/(\d+)/g)].some(([, address = '', length]) => {
    const size = 2 ** (32 - Math.min(prefix, Number(length)));
    return Math.floor(addressNumber(address) / size) === Math.floor(network / size);
  });

const owned = async (lab: Lab, lock: Disposable): Promise<TestLab> => {
  try {
    makeDirectory(lab.dir);
  } catch (cause) {
    lock[Symbol.dispose]();
    throw new KplayError('E_LAB', `cannot create ${lab.dir}`, { cause, hint: 'test labs are created next to KPLAY_LAB_DIR' });
  }
  return {
    lab,
    keep: () => writeFile(keptMarkOf(lab), ''),
    async [Symbol.asyncDispose]() {
      using _lock = lock;
      // Once more, as Ctrl-C also ends the programs that `down` runs.
      if (!(await exists(keptMarkOf(lab)))) await down(quiet, lab).catch(() => down(quiet, lab));
    },
  };
};

/** Removes the labs of tests that were killed, and if asked those that were kept. Gives the directories that would not go, each with why. */
export const removeStaleLabs = async (env: Env, { kept }: { readonly kept: boolean }, progress: Progress): Promise<readonly string[]> => {
  await requirePrerequisites(['ip', 'iptables']);
  const stem = stemOf(env);
  const names = (await exists(dirname(stem))) ? await readdir(dirname(stem)) : [];
  const addresses = names.filter(name => name.startsWith(basename(stem))).map(name => name.slice(basename(stem).length));
  const stuck: string[] = [];
  for (const address of addresses.filter(one => /^(\d+\.){3}(0|64|128|192)$/.test(one))) {
    using lock = await tryLock(address);
    const lab = labAt(address, env);
    if (!lock || !(await exists(lab.dir)) || (!kept && (await exists(keptMarkOf(lab))))) continue;
    await down(quiet, lab).then(
      () => progress(`removed ${lab.dir}, the lab of an earlier test`),
      ({ message, detail = '' }: KplayError) => stuck.push(`${lab.dir} cannot be removed: ${message} ${detail}`.trimEnd()),
    );
  }
  return stuck;
};

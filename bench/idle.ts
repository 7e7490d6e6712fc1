import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';

/** Time of all CPUs since boot, in hundredths of a second: the first line of /proc/stat. */
const cpuTimes = (): { readonly idle: number; readonly all: number } => {
  const times = readFileSync('/proc/stat', 'utf8').split('\n')[0]!.trim().split(/\s+/).slice(1, 9).map(Number);
  return { idle: times[3]! + times[4]!, all: times.reduce((sum, time) => sum + time) };
};

const INTERVAL_MS = 300;
const TIMEOUT_MS = 30_000;
const BUSY = 0.06;

/** Waits until the CPUs are idle, so that the cleanup by sshd and systemd after one run does not slow the next. Gives up after a timeout. */
export const untilIdle = async (): Promise<void> => {
  for (let waited = 0; waited < TIMEOUT_MS; waited += INTERVAL_MS) {
    const before = cpuTimes();
    await wait(INTERVAL_MS);
    const after = cpuTimes();
    if (1 - (after.idle - before.idle) / (after.all - before.all) < BUSY) return;
  }
};

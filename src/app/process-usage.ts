import type { ProcessUsage } from './system.ts';

/** Measures from a given moment on; without one, since the process started. */
export const processUsageSince =
  (startedMs = 0, before?: NodeJS.CpuUsage): (() => ProcessUsage) =>
  () => {
    const { user, system } = process.cpuUsage(before);
    return { wallMs: performance.now() - startedMs, processorMs: (user + system) / 1000 };
  };

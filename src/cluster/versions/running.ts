import { minorOf, versionIn } from './version.ts';

/** The versions that these image references name. A tag such as `latest` names none. */
export const imageVersions = (images: readonly string[]): readonly string[] => images.flatMap(image => versionIn(image) ?? []);

/** The oldest minor version among the running versions. Undefined if nothing runs. */
export const oldestMinor = (running: readonly string[]): number | undefined =>
  running.length === 0 ? undefined : Math.min(...running.map(minorOf));

/** Whether `wanted` is exactly one minor version ahead of the oldest running version. */
export const isNextMinor = (wanted: string, running: readonly string[]): boolean => minorOf(wanted) - 1 === oldestMinor(running);

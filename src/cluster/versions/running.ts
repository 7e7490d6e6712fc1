import { minorOf, versionIn } from './version.ts';

/** The versions that these image references name. A tag such as `latest` names none. */
export const imageVersions = (images: readonly string[]): readonly string[] => images.flatMap(image => versionIn(image) ?? []);

/** Whether `wanted` is exactly one minor version ahead of the oldest running version. */
export const isNextMinor = (wanted: string, running: readonly string[]): boolean =>
  minorOf(wanted) - 1 === Math.min(...running.map(minorOf));

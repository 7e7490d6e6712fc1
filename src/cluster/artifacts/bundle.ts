import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { KplayError } from '../../model/errors.ts';
import { type Lock, lockedDigest, readLock, selectEntries } from './lock.ts';
import type { ImageReference } from './reference.ts';
import { type Artifacts, releaseOf } from './resolve.ts';
import type { Architecture } from './table.ts';

/**
 * A directory with a lock file of its own, release files under their URL's host and path, and an OCI archive for each image and
 * architecture.
 */
export interface Bundle {
  readonly directory: string;
  readonly lock: Lock;
}

export const bundleLockPath = (directory: string): string => join(directory, 'lock.json');
export const bundledFilePath = (directory: string, url: string): string => join(directory, 'files', url.replace('https://', ''));
export const bundledImagePath = (directory: string, image: ImageReference, digest: string, architecture: Architecture): string =>
  // No colons, which the file systems of removable disks refuse.
  join(directory, 'images', image.registry.replaceAll(':', '_'), image.repository, `${digest.replace(':', '-')}.${architecture}.tar`);

export const rebuildHint = (architecture: Architecture): string =>
  `run kplay bundle --arch ${architecture} with this inventory, its lock file and the same versions, and copy the whole directory`;

export const openBundle = (directory: string): Bundle => {
  const lock = readLock(bundleLockPath(directory));
  if (lock === undefined)
    throw new KplayError('E_FILE', `${directory} is not a bundle: it has no lock.json`, {
      hint: 'set artifact_bundle to the directory that kplay bundle wrote',
    });
  return { directory, lock };
};

/** Fails with E_STATE if the two disagree about one of these artifacts. */
export const checkAgreement = ({ directory, lock: bundled }: Bundle, lock: Lock, names: readonly string[]): void => {
  const digestIn = ({ images, files }: Lock, name: string): string | undefined => images[name] ?? files[name];
  const conflicts = names.flatMap(name => {
    const [theirs, ours] = [digestIn(bundled, name), digestIn(lock, name)];
    return theirs !== undefined && ours !== undefined && theirs !== ours ? [`${name} is ${theirs}, locked as ${ours}`] : [];
  });
  if (conflicts.length > 0)
    throw new KplayError('E_STATE', `the bundle ${directory} contradicts the lock file: ${conflicts.join('; ')}`, {
      hint: "run kplay bundle with the inventory's lock file and a new output directory",
    });
};

/** The lock entries of the artifacts. Fails with E_STATE, naming all that the bundle lacks or contradicts. */
export const entriesFromBundle = (bundle: Bundle, { images, files }: Artifacts, lock: Lock, architecture: Architecture): Lock => {
  const { directory, lock: bundled } = bundle;
  const urls = files.map(file => releaseOf(file, architecture).url);
  const hasImage = (image: ImageReference): boolean => {
    const digest = lockedDigest(bundled, image);
    return digest !== undefined && existsSync(bundledImagePath(directory, image, digest, architecture));
  };
  const missing = [
    ...images.filter(image => !hasImage(image)).map(({ name }) => name),
    ...urls.filter(url => bundled.files[url] === undefined || !existsSync(bundledFilePath(directory, url))),
  ];
  if (missing.length > 0)
    throw new KplayError('E_STATE', `the bundle ${directory} lacks, for ${architecture}: ${missing.join(', ')}`, {
      hint: rebuildHint(architecture),
    });
  const names = [...images.map(({ name }) => name), ...urls];
  checkAgreement(bundle, lock, names);
  return selectEntries(bundled, names);
};

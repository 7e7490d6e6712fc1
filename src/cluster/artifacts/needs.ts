import type { ImageReference } from './reference.ts';
import type { Artifacts, FileVersion } from './resolve.ts';

/** The names of the directories in /opt/kplay, and of containerd's images. */
export interface Installed {
  readonly directories: readonly string[];
  readonly images: readonly string[];
}

export const directoryOf = ({ name, version }: FileVersion): string => `${name}-${version}`;

/**
 * What a host is going to download: everything if it has no image yet, else the artifacts of which it has only other versions. A
 * worker never has kube-apiserver, and that must not make each run depend on a registry.
 */
export const stillNeeded = (wanted: Artifacts, { directories, images }: Installed): Artifacts => {
  if (images.length === 0 || directories.length === 0) return wanted;
  const hasRepository = ({ registry, repository }: ImageReference): boolean =>
    images.some(name => [':', '@'].some(separator => name.startsWith(`${registry}/${repository}${separator}`)));
  return {
    images: wanted.images.filter(image => !images.includes(image.name) && hasRepository(image)),
    files: wanted.files.filter(
      file => !directories.includes(directoryOf(file)) && directories.some(name => name.startsWith(`${file.name}-`)),
    ),
  };
};

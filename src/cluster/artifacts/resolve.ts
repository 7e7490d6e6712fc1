import { KplayError } from '../../model/errors.ts';
import { basicAuthorization, type Downloader, readDocument, type Response } from './download.ts';
import { type Lock, lockedDigest } from './lock.ts';
import { digestOf, type ImageReference } from './reference.ts';
import { Repository } from './registry.ts';
import { fileUrl, loginFor } from './sources.ts';
import { type Architecture, ARCHITECTURES, type FileName, type ReleaseFile, releaseFileOf } from './table.ts';

export interface FileVersion {
  readonly name: FileName;
  readonly version: string;
}
export interface Artifacts {
  readonly images: readonly ImageReference[];
  readonly files: readonly FileVersion[];
}
/** Runs `make` once for each key. */
export type Once = <T>(key: string, make: () => Promise<T>) => Promise<T>;

export const isEmpty = ({ images, files }: Artifacts): boolean => images.length + files.length === 0;
export const releaseOf = ({ name, version }: FileVersion, architecture: Architecture): ReleaseFile =>
  releaseFileOf(name, version, architecture);

/** What the lock lacks for hosts of these architectures. */
export const unlocked = ({ images, files }: Artifacts, lock: Lock, architectures: readonly Architecture[]): Artifacts => ({
  images: images.filter(image => lockedDigest(lock, image) === undefined),
  files: files.filter(file => architectures.some(architecture => lock.files[releaseOf(file, architecture).url] === undefined)),
});

/** The digest of a file in a published checksum file: a bare digest, or lines of sha256sum. */
export const checksumIn = (text: string, fileName: string): string | undefined => {
  const bare = /^\s*([\da-f]{64})\s*$/i.exec(text);
  const line = text.matchAll(/^([\da-f]{64})[ \t]+\*?(?:\S*\/)?(\S+?)\r?$/gim).find(([, , name]) => name === fileName);
  const hex = (bare ?? line)?.[1];
  return hex && `sha256:${hex.toLowerCase()}`;
};

/** Requests a file by its upstream URL, from the mirror if there is one. */
export const requestFile = (downloader: Downloader, upstreamUrl: string): Promise<Response> => {
  const url = fileUrl(downloader.sources, upstreamUrl);
  return downloader.request(url, { authorization: basicAuthorization(loginFor(downloader.sources, url)) });
};

/** Object stores answer 403 for what they lack. */
const ABSENT: ReadonlySet<number> = new Set([403, 404]);

/** Undefined for a file that is not published and not required. */
export const publishedChecksum = async (downloader: Downloader, file: ReleaseFile, isRequired: boolean): Promise<string | undefined> => {
  using response = await requestFile(downloader, file.checksumUrl ?? file.url);
  if (!isRequired && ABSENT.has(response.status)) return undefined;
  if (file.checksumUrl === undefined) return digestOf(await readDocument(response));
  const name = file.url.slice(file.url.lastIndexOf('/') + 1);
  const digest = checksumIn((await readDocument(response)).toString(), name);
  if (digest === undefined && isRequired)
    throw new KplayError('E_STATE', `${fileUrl(downloader.sources, file.checksumUrl).href} has no SHA-256 checksum for ${name}`, {
      hint: "check that the mirror serves upstream's checksum file unchanged",
    });
  return digest;
};

/**
 * Asks the sources for lock entries. Files get one for each published architecture, so that a later host of another one gets the
 * same release.
 */
export const resolveEntries = async (
  { images, files }: Artifacts,
  required: readonly Architecture[],
  downloader: Downloader,
  once: Once = (_key, make) => make(),
): Promise<Lock> => {
  const lock = { images: {} as Record<string, string>, files: {} as Record<string, string> };
  const imageDigest = async (image: ImageReference): Promise<void> => {
    const manifest = await once(image.name, () => new Repository(downloader, image).manifest(image.version));
    lock.images[image.name] = manifest.digest;
  };
  const fileDigests = async (file: FileVersion): Promise<void> => {
    for (const architecture of ARCHITECTURES) {
      const [release, isRequired] = [releaseOf(file, architecture), required.includes(architecture)];
      const digest = await once(`${release.url} ${isRequired}`, () => publishedChecksum(downloader, release, isRequired));
      if (digest !== undefined) lock.files[release.url] = digest;
    }
  };
  // No request may outlive this call: other hosts wait for it, and it travels over this host's connection.
  const outcomes = await Promise.allSettled([...images.map(imageDigest), ...files.map(fileDigests)]);
  const failed = outcomes.find(outcome => outcome.status === 'rejected');
  if (failed) throw failed.reason;
  return lock;
};

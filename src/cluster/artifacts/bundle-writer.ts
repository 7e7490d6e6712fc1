import { createHash, randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { rename, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import * as z from 'zod';
import { makeDirectory } from '../../model/files/make-directory.ts';
import { KplayError } from '../../model/errors.ts';
import { bundledFilePath, bundledImagePath } from './bundle.ts';
import { type Downloader, statusError } from './download.ts';
import { type Lock, lockedDigest } from './lock.ts';
import { type ImageReference, nameAtDigest } from './reference.ts';
import { type Descriptor, type Manifest, parseJson, Repository } from './registry.ts';
import { type Artifacts, releaseOf, requestFile } from './resolve.ts';
import type { Architecture } from './table.ts';

/** One file of a bundle. */
export interface BundleItem {
  readonly name: string;
  readonly path: string;
  content(downloader: Downloader): AsyncIterable<Uint8Array>;
}

const BLOCK_BYTES = 512;

/** Passes the chunks on, and fails after the last one unless they have the digest. */
async function* verified(chunks: AsyncIterable<Uint8Array>, digest: string, name: string): AsyncGenerator<Uint8Array> {
  const hash = createHash('sha256');
  for await (const chunk of chunks) {
    hash.update(chunk);
    yield chunk;
  }
  const actual = `sha256:${hash.digest('hex')}`;
  if (actual !== digest)
    throw new KplayError('E_STATE', `checksum mismatch: ${name} is ${actual}, expected ${digest}`, {
      hint: "replace the copy in the mirror with upstream's",
    });
}

async function* releaseFile(downloader: Downloader, url: string, digest: string): AsyncGenerator<Uint8Array> {
  using response = await requestFile(downloader, url);
  if (response.status !== 200) throw statusError(response);
  yield* verified(response.body, digest, url);
}

async function* tarEntry(path: string, size: number, chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const { Header } = await import('tar/header');
  const header = Buffer.alloc(BLOCK_BYTES);
  new Header({ path, size, type: 'File', mode: 0o644, mtime: new Date(0) }).encode(header);
  yield header;
  let written = 0;
  for await (const chunk of chunks) {
    written += chunk.length;
    yield chunk;
  }
  if (written !== size) throw new KplayError('E_STATE', `${path} has ${written} bytes, but its manifest specifies ${size}`);
  yield Buffer.alloc((BLOCK_BYTES - (size % BLOCK_BYTES)) % BLOCK_BYTES);
}

/** The manifest, and those below it that are for the architecture. */
const manifestsFor = async (repository: Repository, digest: string, architecture: Architecture): Promise<readonly Manifest[]> => {
  const manifest = await repository.manifest(digest);
  const manifests = [manifest];
  for (const { digest: child, platform } of manifest.manifests ?? [])
    if (platform === undefined || (platform.os === 'linux' && platform.architecture === architecture))
      manifests.push(...(await manifestsFor(repository, child, architecture)));
  return manifests;
};

/** An image without an index names its architecture only in its configuration. */
const architectureIn = async (repository: Repository, { digest }: Descriptor, name: string): Promise<string> => {
  const chunks: Uint8Array[] = [];
  for await (const chunk of verified(repository.blob(digest), digest, name)) chunks.push(chunk);
  return parseJson(Buffer.concat(chunks), z.object({ architecture: z.string() }), `${name} has no valid configuration`).architecture;
};

/**
 * A tar archive in the OCI image layout. It has upstream's index unchanged, so that the image keeps its digest, but the blobs of one
 * architecture.
 */
async function* imageArchive(
  downloader: Downloader,
  image: ImageReference,
  digest: string,
  architecture: Architecture,
): AsyncGenerator<Uint8Array> {
  const repository = new Repository(downloader, image);
  const manifests = await manifestsFor(repository, digest, architecture);
  const { mediaType, size, config } = manifests[0]!;
  const blobs = manifests.flatMap(manifest => (manifest.config ? [manifest.config, ...(manifest.layers ?? [])] : []));
  if (blobs.length === 0 || (config && (await architectureIn(repository, config, image.name)) !== architecture))
    throw new KplayError('E_STATE', `${image.name} has no image for linux/${architecture}`, {
      hint: 'use another image, or another --arch',
    });

  const annotations = { 'io.containerd.image.name': nameAtDigest(image, digest) };
  const documents = {
    'oci-layout': { imageLayoutVersion: '1.0.0' },
    'index.json': { schemaVersion: 2, manifests: [{ mediaType, digest, size, annotations }] },
  };
  for (const [path, document] of Object.entries(documents)) {
    const bytes = Buffer.from(JSON.stringify(document));
    yield* tarEntry(path, bytes.length, [bytes]);
  }
  const pathOf = (blob: Descriptor): string => `blobs/${blob.digest.replace(':', '/')}`;
  for (const manifest of manifests) yield* tarEntry(pathOf(manifest), manifest.size, [manifest.bytes]);
  for (const blob of new Map(blobs.map(one => [one.digest, one])).values())
    yield* tarEntry(pathOf(blob), blob.size, verified(repository.blob(blob.digest), blob.digest, `a blob of ${image.name}`));
  yield Buffer.alloc(2 * BLOCK_BYTES);
}

/** The files that the bundle does not have yet. The lock must have all the artifacts. */
export const missingItems = (
  directory: string,
  wanted: Artifacts,
  lock: Lock,
  architectures: readonly Architecture[],
): readonly BundleItem[] =>
  architectures
    .flatMap(architecture => [
      ...wanted.images.map((image): BundleItem => {
        const digest = lockedDigest(lock, image)!;
        return {
          name: `${image.name} for ${architecture}`,
          path: bundledImagePath(directory, image, digest, architecture),
          content: downloader => imageArchive(downloader, image, digest, architecture),
        };
      }),
      ...wanted.files.map((file): BundleItem => {
        const { url } = releaseOf(file, architecture);
        return { name: url, path: bundledFilePath(directory, url), content: downloader => releaseFile(downloader, url, lock.files[url]!) };
      }),
    ])
    .filter(({ path }) => !existsSync(path));

/** The file gets its name only when it is complete and verified, so an interrupted bundle is resumed file by file. */
export const writeItem = async (item: BundleItem, downloader: Downloader): Promise<void> => {
  const partial = `${item.path}.${randomUUID()}.partial`;
  try {
    makeDirectory(dirname(item.path));
    await writeFile(partial, item.content(downloader), { flush: true });
    await rename(partial, item.path);
  } catch (cause) {
    if (cause instanceof KplayError || (cause as NodeJS.ErrnoException).syscall === undefined) throw cause;
    throw new KplayError('E_FILE', `cannot write ${item.path}: ${(cause as Error).message}`, {
      hint: 'check the free space and the permissions of the directory, then run the command again to resume',
      cause,
    });
  } finally {
    if (existsSync(partial)) await rm(partial);
  }
};

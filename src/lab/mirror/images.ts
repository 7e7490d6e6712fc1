import { readFile } from 'node:fs/promises';
import { digestOf } from '../../cluster/artifacts/reference.ts';
import type { Architecture } from '../../cluster/artifacts/table.ts';
import { ARCHITECTURES } from '../../cluster/artifacts/table.ts';
import { CONFIG, MANIFEST, json } from '../images/image.ts';
import { hasManifest, pushBlob, pushManifest } from '../images/push.ts';
import type { Lab } from '../lab.ts';
import { SYSTEM_PATH } from '../run.ts';
import { isNative } from './architecture.ts';
import type { ImageRecipe } from './image-shape.ts';
import type { Layer } from './layers.ts';
import { layersOf, placeholderLayer } from './layers.ts';

const INDEX = 'application/vnd.docker.distribution.manifest.list.v2+json';
const LAYER = 'application/vnd.docker.image.rootfs.diff.tar.gzip';

interface Variant {
  readonly architecture: Architecture;
  readonly layers: readonly Layer[];
  readonly config: Buffer;
  readonly manifest: Buffer;
}
/** A multi-architecture image. */
export interface IndexedImage {
  readonly index: Buffer;
  readonly variants: readonly Variant[];
}

export const buildImage = async (lab: Lab, recipe: ImageRecipe, progress: (line: string) => void): Promise<IndexedImage> => {
  const [native, foreign] = [await layersOf(lab, recipe, progress), [await placeholderLayer(lab)]];
  const variants = ARCHITECTURES.map(architecture => variantOf(recipe, architecture, isNative(architecture) ? native : foreign));
  const manifests = variants.map(({ architecture, manifest }) => ({
    ...descriptorOf(MANIFEST, manifest),
    platform: { architecture, os: 'linux' },
  }));
  return { index: json({ schemaVersion: 2, mediaType: INDEX, manifests }), variants };
};

const variantOf = (recipe: ImageRecipe, architecture: Architecture, layers: readonly Layer[]): Variant => {
  const config = json({
    architecture,
    os: 'linux',
    created: new Date(0).toISOString(),
    config: { Env: [`PATH=${SYSTEM_PATH}`], ...recipe.config },
    rootfs: { type: 'layers', diff_ids: layers.map(({ diffId }) => diffId) },
  });
  const manifest = json({
    schemaVersion: 2,
    mediaType: MANIFEST,
    config: descriptorOf(CONFIG, config),
    layers: layers.map(({ size, digest }) => ({ mediaType: LAYER, size, digest })),
  });
  return { architecture, layers, config, manifest };
};

const descriptorOf = (mediaType: string, bytes: Buffer) => ({ mediaType, size: bytes.length, digest: digestOf(bytes) });

/** Pushes `REGISTRY/REPOSITORY:TAG` to the repository `REGISTRY/REPOSITORY` of the registry at `origin`, unless it is there. */
export const pushIndexedImage = async (origin: string, reference: string, { index, variants }: IndexedImage): Promise<void> => {
  const [repository = '', tag = ''] = reference.split(':');
  const api = `${origin}/v2/${repository}`;
  if (await hasManifest(api, tag, INDEX, index)) return;
  for (const { layers, config, manifest } of variants) {
    for (const { path } of layers) await pushBlob(api, await readFile(path));
    await pushBlob(api, config);
    await pushManifest(api, digestOf(manifest), MANIFEST, manifest);
  }
  await pushManifest(api, tag, INDEX, index);
};

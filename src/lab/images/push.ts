import { digestOf } from '../../cluster/artifacts/reference.ts';
import { KplayError } from '../../model/errors.ts';
import type { Image } from './image.ts';
import { MANIFEST } from './image.ts';

/** Where an image goes: `HOST:PORT`, `root/etcd`, `3.5.16`. */
export interface Target {
  readonly registry: string;
  readonly repository: string;
  readonly tag: string;
}

/** Pushes what the registry does not have yet (Docker Registry HTTP API V2) and says whether that was anything. Fails with E_LAB. */
export const pushImage = async ({ registry, repository, tag }: Target, image: Image): Promise<boolean> => {
  const api = `http://${registry}/v2/${repository}`;
  if (await hasManifest(api, tag, MANIFEST, image.manifest)) return false;
  await pushBlob(api, image.config);
  await pushBlob(api, image.layer);
  await pushManifest(api, tag, MANIFEST, image.manifest);
  return true;
};

/** Whether a tag names exactly this manifest. `api` is the repository's URL. */
export const hasManifest = async (api: string, tag: string, mediaType: string, bytes: Buffer): Promise<boolean> => {
  const held = await ask(`${api}/manifests/${tag}`, { method: 'HEAD', headers: { accept: mediaType } }, 200, 404);
  return held.headers.get('docker-content-digest') === digestOf(bytes);
};

export const pushManifest = async (api: string, reference: string, mediaType: string, bytes: Buffer): Promise<void> => {
  await ask(`${api}/manifests/${reference}`, { method: 'PUT', headers: { 'content-type': mediaType }, body: new Uint8Array(bytes) }, 201);
};

export const pushBlob = async (api: string, bytes: Buffer): Promise<void> => {
  const held = await ask(`${api}/blobs/${digestOf(bytes)}`, { method: 'HEAD' }, 200, 404);
  if (held.status === 200) return;
  const started = await ask(`${api}/blobs/uploads/`, { method: 'POST' }, 202);
  const location = new URL(started.headers.get('location') ?? '', api);
  location.searchParams.set('digest', digestOf(bytes));
  await ask(location.href, { method: 'PUT', headers: { 'content-type': 'application/octet-stream' }, body: new Uint8Array(bytes) }, 201);
};

const ask = async (url: string, request: RequestInit, ...expected: readonly number[]): Promise<Response> => {
  const response = await fetch(url, { ...request, signal: AbortSignal.timeout(60_000) });
  if (expected.includes(response.status)) return response;
  throw new KplayError('E_LAB', `the registry returned ${response.status} for ${request.method} ${url}`, { detail: await response.text() });
};

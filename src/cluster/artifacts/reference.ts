import { hash } from 'node:crypto';
import { KplayError } from '../../model/errors.ts';

/** An image reference in the normal form that containerd's CRI plugin looks images up by. */
export interface ImageReference {
  readonly registry: string;
  readonly repository: string;
  /** A tag, or a digest, which wins where a reference has both. */
  readonly version: string;
  /** `REGISTRY/REPOSITORY:TAG` or `REGISTRY/REPOSITORY@DIGEST`. */
  readonly name: string;
}

export const DOCKER_HUB = 'docker.io';
export const digestOf = (bytes: Uint8Array): string => `sha256:${hash('sha256', bytes)}`;
export const isDigest = (text: string): boolean => /^sha256:[\da-f]{64}$/.test(text);

const REGISTRY = /^(?:[a-z\d](?:[a-z\d.-]*[a-z\d])?|\[[\da-f:]+\])(?::\d+)?$/i;
const PATH_COMPONENT = /^[a-z\d]+(?:(?:[._]|__|-+)[a-z\d]+)*$/;
const TAG = /^\w[\w.-]{0,127}$/;
export const isRegistry = (text: string): boolean => REGISTRY.test(text);

/** Completes short names as Docker does. Fails with E_ARGS. */
export const parseReference = (text: string): ImageReference => {
  const [, path = '', tag = 'latest', digest] = /^([^@]*?)(?::([^:/@]*))?(?:@(.*))?$/s.exec(text) ?? [];
  const [first = '', ...rest] = path.split('/');
  const hasRegistry = rest.length > 0 && (/[.:]/.test(first) || first === 'localhost');
  const registry = hasRegistry && first !== 'index.docker.io' ? first : DOCKER_HUB;
  const parts = hasRegistry ? rest : [first, ...rest];
  if (
    !isRegistry(registry) ||
    !parts.every(part => PATH_COMPONENT.test(part)) ||
    !TAG.test(tag) ||
    !(digest === undefined || isDigest(digest))
  )
    throw new KplayError('E_ARGS', `invalid image reference '${text}'`, {
      hint: 'write REGISTRY/REPOSITORY:TAG or REGISTRY/REPOSITORY@sha256:DIGEST, with the repository in lower case',
    });
  const repository = (registry === DOCKER_HUB && parts.length === 1 ? ['library', ...parts] : parts).join('/');
  const version = digest ?? tag;
  return { registry, repository, version, name: `${registry}/${repository}${digest === undefined ? ':' : '@'}${version}` };
};

export const nameAtDigest = ({ registry, repository }: ImageReference, digest: string): string => `${registry}/${repository}@${digest}`;

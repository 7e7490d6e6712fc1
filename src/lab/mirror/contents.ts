import type { FileName, ImageName, Versions } from '../../cluster/artifacts/table.ts';
import {
  DEFAULT_VERSIONS,
  FILE_NAMES,
  IMAGE_NAMES,
  OPTIONAL_PROJECTS,
  PLATFORM_PROJECTS,
  fileVersionOf,
  imageOf,
  isOptional,
  projectOf,
  versionsWith,
} from '../../cluster/artifacts/table.ts';
import { KplayError } from '../../model/errors.ts';
import { ETCD } from '../kubernetes/programs.ts';
import { isPrebuilt } from './programs.ts';

/** What a mirror serves. */
export interface Contents {
  readonly images: readonly { readonly reference: string; readonly name: ImageName; readonly versions: Versions }[];
  readonly files: readonly { readonly name: FileName; readonly version: string }[];
}

/**
 * The table of artifacts, for the versions of Kubernetes among the words or the default one. An optional project may take minutes to
 * compile, so it is served only if a word names it; `platform` names all of the platform's. Fails with E_USAGE.
 */
export const contentsFor = (typed: readonly string[]): Contents => {
  const words = typed.flatMap((word): readonly string[] => (word === 'platform' ? PLATFORM_PROJECTS : [word]));
  const requested = words.filter(word => !OPTIONAL_PROJECTS.some(project => project === word));
  const isServed = (name: ImageName | FileName): boolean => words.includes(projectOf(name)) || !isOptional(name);
  const wrong = requested.find(version => !/^v?1\.\d+\.\d+$/.test(version));
  if (wrong !== undefined)
    throw new KplayError('E_USAGE', `${wrong} is not a Kubernetes version`, {
      hint: `use a version such as ${DEFAULT_VERSIONS.kubernetes}`,
    });
  const kubernetes = requested.length === 0 ? [DEFAULT_VERSIONS.kubernetes] : requested.map(version => version.replace(/^v/, ''));
  // The default etcd takes minutes to compile, which a mirror of prebuilt versions is meant to avoid.
  const etcd = kubernetes.every(isPrebuilt) ? ETCD : [...ETCD, DEFAULT_VERSIONS.etcd];
  const combinations = kubernetes.flatMap(one => etcd.map(other => versionsWith({ kubernetes: one, etcd: other })));
  const images = combinations.flatMap(versions =>
    IMAGE_NAMES.filter(isServed).map(name => ({ reference: imageOf(name, versions), name, versions })),
  );
  const files = combinations.flatMap(versions =>
    FILE_NAMES.filter(isServed).map(name => ({ name, version: fileVersionOf(name, versions) })),
  );
  return { images: distinct(images, ({ reference }) => reference), files: distinct(files, ({ name, version }) => `${name} ${version}`) };
};

const distinct = <T>(items: readonly T[], keyOf: (item: T) => string): readonly T[] => [
  ...new Map(items.map(item => [keyOf(item), item])).values(),
];

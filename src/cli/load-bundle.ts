import { loadWithCodeCache } from './startup/code-cache.ts';
import type { Env } from '../app/system.ts';
import type * as Bundle from './bundle.ts';

/** The bundle's file name, which has a hash of its content. The build defines it; it is undefined when the sources are run. */
declare const BUNDLE: string | undefined;

/** Gives the bundle, and loads it on the first call only: that is most of the start-up time. */
export const bundleLoader = (env: Env): (() => Promise<typeof Bundle>) => {
  let loading: Promise<typeof Bundle> | undefined;
  return () => (loading ??= loadBundle(env));
};

const loadBundle = async (env: Env): Promise<typeof Bundle> => {
  if (typeof BUNDLE === 'undefined') return await import('./bundle.ts');
  return loadWithCodeCache(`${import.meta.dirname}/${BUNDLE}`, cacheDirectories(env)) as typeof Bundle;
};

/** In the user's cache directory. Relative paths are ignored, as https://specifications.freedesktop.org/basedir-spec asks. */
const cacheDirectories = ({ XDG_CACHE_HOME: cache, HOME: home, NODE_DISABLE_COMPILE_CACHE: isDisabled }: Env): readonly string[] => {
  if (isDisabled) return [];
  if (cache?.startsWith('/')) return [cache, `${cache}/kplay`, `${cache}/kplay/code`];
  return home?.startsWith('/') ? [home, `${home}/.cache`, `${home}/.cache/kplay`, `${home}/.cache/kplay/code`] : [];
};

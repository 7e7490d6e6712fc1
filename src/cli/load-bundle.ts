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
  const { createRequire, enableCompileCache } = process.getBuiltinModule('node:module');
  const directory = compileCacheDirectory(env);
  if (directory !== undefined) enableCompileCache(directory);
  return createRequire(import.meta.url)(`./${BUNDLE}`) as typeof Bundle;
};

/**
 * Cached code is executed, so only a directory of this user will do: under `sudo -E`, HOME is another user's. Relative paths are ignored, as
 * https://specifications.freedesktop.org/basedir-spec requires.
 */
export const compileCacheDirectory = ({ XDG_CACHE_HOME: cache, HOME: home }: Env): string | undefined => {
  const [base, below] = cache?.startsWith('/') ? [cache, 'kplay/code'] : [home, '.cache/kplay/code'];
  if (!base?.startsWith('/')) return undefined;
  const { existsSync, statSync } = process.getBuiltinModule('node:fs');
  if (!existsSync(base)) return undefined;
  const { uid, mode } = statSync(base);
  return uid === process.getuid?.() && (mode & 0o022) === 0 ? `${base}/${below}` : undefined;
};

import { join } from 'node:path';
import { buildSync } from 'esbuild';

/** Node.js with the option that bin/kplay and the pods of --shards give it. */
const NODE = [process.execPath, '--max-semi-space-size=8'] as const;

/**
 * Bundles a program of this directory as scripts/build.sh bundles kplay, and returns its command line. Run from source, its figures would
 * include Node.js's TypeScript compiler.
 */
export const built = (name: 'coordinator' | 'replay'): readonly string[] => {
  // kplay finds its runbooks two directories above its code.
  const outfile = join(import.meta.dirname, '../../.cache/bench', `${name}.cjs`);
  buildSync({
    entryPoints: [join(import.meta.dirname, `${name}.ts`)],
    absWorkingDir: join(import.meta.dirname, '../..'),
    outfile,
    bundle: true,
    platform: 'node',
    external: ['*.node', 'age-encryption', 'chokidar'],
    alias: { 'cpu-features': './none.node', yaml: './node_modules/yaml/browser/index.js' },
    define: { 'import.meta.dirname': '__dirname', 'import.meta.filename': '__filename', 'import.meta.url': '__filename' },
  });
  return [...NODE, outfile];
};

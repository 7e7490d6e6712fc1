import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import type { DaemonLocation } from './connections/location.ts';
import type { Env } from '../system.ts';
import { daemonDirectory } from './directory.ts';

/** The variables that a daemon gets. None of them holds a secret or changes how it logs in. */
const PASSED_VARIABLES = ['PATH', 'HOME', 'XDG_CACHE_HOME'];

/** The option of Node.js that bin/kplay sets to tune garbage collection. The daemon gets the same. */
const SEMI_SPACE_OPTION = '--max-semi-space-size=';

/** Where this user's daemon for this version is, and how to start it. */
export const daemonLocation = (env: Env): DaemonLocation => {
  const entry = join(import.meta.dirname, extname(import.meta.filename) === '.ts' ? '../../cli/daemon.ts' : 'daemon.js');
  return {
    directory: daemonDirectory(env),
    // The built daemon.js names the files that it loads by their contents, so its digest changes with any of them.
    version: createHash('sha256').update(process.version).update(readFileSync(entry)).digest('hex').slice(0, 16),
    command: [process.execPath, ...process.execArgv.filter(option => option.startsWith(SEMI_SPACE_OPTION)), entry],
    env: Object.fromEntries(PASSED_VARIABLES.flatMap(name => (env[name] === undefined ? [] : [[name, env[name]]]))),
  };
};

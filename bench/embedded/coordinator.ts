// `kplay run --shards` with local processes in place of pods. Each shard prints its resource usage on stderr when it exits.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import { coordinateOverStreams } from '../../src/app/shards/controller.ts';
import { partitionHosts } from '../../src/app/shards/partition.ts';
import { type Run, runEmbedded } from './run.ts';

export interface ShardedRun extends Run {
  readonly shards: number;
}

const PRINT_USAGE = 'data:text/javascript,process.on("exit", () => console.error("usage", JSON.stringify(process.resourceUsage())))';

const startShard = (home: string): Duplex => {
  const args = [...process.execArgv, '--import', PRINT_USAGE, join(home, 'dist/cli/main.js'), '__shard'];
  // Without HOME there is no code cache, as in a pod.
  const { stdin, stdout } = spawn(process.execPath, args, { env: {}, stdio: ['pipe', 'pipe', 'inherit'] });
  return Duplex.from({ readable: stdout, writable: stdin });
};

const run = JSON.parse(process.argv[2]!) as ShardedRun;
void runEmbedded(run, (settings, system) => ({
  ...settings,
  runElsewhere: options => {
    const parts = partitionHosts(options, run.shards);
    const streams = parts.map(() => startShard(system.home));
    return coordinateOverStreams(streams, parts, settings, options, system);
  },
}));

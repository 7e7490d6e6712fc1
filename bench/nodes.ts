// Measures how the controller's CPU time and memory for the cluster's runbooks grow with the number of nodes. See bench/README.md.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { changedInRecap } from './ansible.ts';
import { built } from './embedded/build.ts';
import type { ReplayedRun } from './embedded/replay.ts';
import { row, times } from './table.ts';
import { type Ran, timed } from './timed.ts';

const { values: flags } = parseArgs({
  options: {
    inventory: { type: 'string', short: 'i', default: '/var/lib/kplay-lab/prod' },
    /** The name and the address of a worker of that cluster. */
    worker: { type: 'string', default: 'h2' },
    address: { type: 'string', default: '10.89.0.12' },
    /** Replaces the numbers of nodes of all cases. */
    nodes: { type: 'string' },
    only: { type: 'string', default: '' },
  },
});
const worker = { name: flags.worker, address: flags.address };

interface Case extends Pick<ReplayedRun, 'playbook' | 'flags' | 'style'> {
  readonly name: string;
  readonly nodes: readonly number[];
}
const scaleOut = (firewall: string): Case => ({
  name: `scale-out.yaml, host_firewall=${firewall}`,
  playbook: 'scale-out.yaml',
  flags: { extraVars: [`new=${worker.name} host_firewall=${firewall}`] },
  style: 'lines',
  nodes: [10, 1000],
});
const CASES: readonly Case[] = [
  { name: 'site.yaml', playbook: 'site.yaml', flags: { skipTags: ['etcd', 'masters', 'dns'] }, style: 'lines', nodes: [100, 1000] },
  { name: 'status', playbook: 'status.yaml', flags: {}, style: 'messages', nodes: [100, 1000] },
  scaleOut('keep'),
  scaleOut('open'),
];

const program = built('replay');
const dir = mkdtempSync(join(tmpdir(), 'kplay-bench-'));
const [home, cluster] = [dirname(resolve(flags.inventory)), basename(flags.inventory)];

/** The copies have the worker's Node name and address, for which its files and certificates were made, and its recorded clock. */
const inventoryWith = (copies: number): string => `${readFileSync(flags.inventory, 'utf8')}
pki_dir=${home}/pki/${cluster}
artifact_lock=${home}/.${cluster}.lock.json
preflight_ignore=["node-name", "node-address", "cidr", "clock"]
[nodes]
${Array.from({ length: copies }, (_, at) => `replay-${at} node_name=${worker.name} node_address=${worker.address}`).join('\n')}
`;

const measure = async ({ name, playbook, flags: own, style }: Case, nodes: number): Promise<Ran['own']> => {
  const [copies, inventory] = [nodes - 2, join(dir, cluster)];
  writeFileSync(inventory, inventoryWith(copies));
  const run: ReplayedRun = { playbook, style, flags: { ...own, inventory: [inventory] }, worker, copies };
  const { stdout, own: cost } = await timed({ argv: [...program, JSON.stringify(run)], env: { XDG_STATE_HOME: dir } });
  const isHealthy = style === 'messages' ? stdout.includes('No problems found.') : changedInRecap(stdout) === 0;
  if (!isHealthy) throw new Error(`${name} found something to change or to report:\n${stdout.slice(-4000)}`);
  return cost;
};

try {
  console.log(`${row(['case', 'nodes', 'CPU s', 'ratio', 'peak MB', 'ratio'])}\n| --- |${' ---: |'.repeat(5)}`);
  for (const one of CASES.filter(({ name }) => name.includes(flags.only))) {
    let first: Ran['own'] | undefined;
    for (const nodes of flags.nodes?.split(',').map(Number) ?? one.nodes) {
      const cost = await measure(one, nodes);
      const [cpu, memory] = first ? [times(cost.cpu / first.cpu), times(cost.peakBytes / first.peakBytes)] : ['', ''];
      console.log(row([one.name, nodes, cost.cpu.toFixed(1), cpu, (cost.peakBytes / 2 ** 20).toFixed(0), memory]));
      first ??= cost;
    }
  }
} finally {
  rmSync(dir, { recursive: true, force: true });
}

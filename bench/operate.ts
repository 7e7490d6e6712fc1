// Measures `kplay operate` with thousands of Machines, against a real API server with Nodes simulated by kwok (https://kwok.sigs.k8s.io).
// Runbooks are replaced by their effect on Nodes. See bench/README.md.
import { type ChildProcess, spawn } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import pLimit from 'p-limit';
import { Kubernetes, NODES } from '../src/cluster/kubernetes/client.ts';
import type { Manifest } from '../src/cluster/kubernetes/manifest.ts';
import type { ClusterDriver } from '../src/app/operator/cluster-operator.ts';
import { operate } from '../src/app/operator/operate.ts';
import { asNode } from '../src/cluster/kubernetes/node.ts';
import { answering, type Cluster, program, startCluster } from '../test/cluster/kubernetes/_cluster.ts';
import { lineHere } from '../test/cluster/kubernetes/_task.ts';
import { conditionOf, declare, MERGE, OURS } from '../test/app/operator/_objects.ts';
import { median, row } from './table.ts';

const { values: flags } = parseArgs({
  options: {
    machines: { type: 'string', default: '5000' },
    /** Set in the child process that runs the operator. */
    operator: { type: 'string' },
  },
});

const VERSION = '1.34.3';
/** The label that selects the Nodes that kwok manages. */
const RUN_BY = 'run-by';
const nodeNamed = (name: string): Manifest => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { [RUN_BY]: 'kwok' } },
  status: { nodeInfo: { kubeletVersion: `v${VERSION}` } },
});
const isNodeReady = async (node: Promise<Manifest | undefined>): Promise<void> => {
  if (!asNode((await node)!).isReady) throw new Error('a Node is not ready');
};

const runOperator = async (kubeconfig: string): Promise<void> => {
  let requests = 0;
  subscribe('http.client.request.start', () => (requests += 1));
  process.on('message', () => process.send!(requests));
  const api = await Kubernetes.connect(lineHere(), { kubeconfig });
  const join = async (name: string): Promise<void> => {
    const ref = { resource: NODES, name };
    await api.apply(ref, nodeNamed(name), { fieldManager: 'bench', force: true, dryRun: false });
    await answering(() => isNodeReady(api.get(ref)));
  };
  const driver: ClusterDriver = {
    connect: (_cluster, signal) => Kubernetes.connect(lineHere({ signal }), { kubeconfig }),
    busyWith: async () => undefined,
    async run(_cluster, { runbook, vars, machines }) {
      const names = machines.map(({ metadata }) => metadata.name);
      const leaving = { 'scale-in.yaml': names, 'replace.yaml': [String(vars['lost'])] }[runbook] ?? [];
      const joining = ['scale-out.yaml', 'replace.yaml'].includes(runbook) ? names : [];
      await Promise.all([...leaving.map(name => api.remove({ resource: NODES, name })), ...joining.map(join)]);
      return undefined;
    },
  };
  const lease = { name: 'kplay-operate', namespace: 'default', identity: 'bench' };
  await operate({ api, namespace: 'default', lease, driver, log: line => console.log(line) });
};

/** Without Leases: the operator reads none, and 500 renewals a second are more than a small machine's API server takes. */
const runKwok = async ({ dir, kubeconfig }: Cluster): Promise<ChildProcess> => {
  const stages = join(dir, 'kwok.yaml');
  // A kubelet reports its Node's status every five minutes.
  // kwok waits ten minutes plus jitter; with a minimum of one second, it waits five on average.
  const usual = readFileSync(await program('kwok.yaml', 'kwok'), 'utf8');
  writeFileSync(stages, usual.replace('durationMilliseconds: 600000', 'durationMilliseconds: 1000'));
  const args = [
    `--kubeconfig=${kubeconfig}`,
    `--config=${stages}`,
    `--manage-nodes-with-label-selector=${RUN_BY}=kwok`,
    '--node-lease-duration-seconds=0',
  ];
  return spawn('setpriv', ['--pdeathsig', 'KILL', await program('kwok', 'kwok'), ...args], { cwd: dir, stdio: 'ignore' });
};

/** Simulates a lost host: sets the condition that the controller manager would set. */
const breakNode = async (api: Cluster, name: string): Promise<void> => {
  const node = `/api/v1/nodes/${name}`;
  const conditions = [{ type: 'Ready', status: 'Unknown', lastTransitionTime: new Date().toISOString() }];
  await api.api('PATCH', node, { metadata: { labels: { [RUN_BY]: null } } }, MERGE);
  await api.api('PATCH', `${node}/status`, { status: { conditions } }, MERGE);
};

const isReady = async (api: Cluster, name: string): Promise<void> => {
  if ((await conditionOf(api, `machines/${name}`))?.status !== 'True') throw new Error(`${name} is not ready`);
};
const isGone = async (api: Cluster, name: string): Promise<void> => {
  const { items } = (await api.api('GET', `${OURS}/machines?fieldSelector=metadata.name=${name}`)) as { items: readonly unknown[] };
  if (items.length > 0) throw new Error(`${name} is still there`);
};

/** Seconds from a change until the operator has reconciled it. */
const reaction = async (change: () => Promise<unknown>, isDone: () => Promise<void>): Promise<number> => {
  const from = performance.now();
  await change();
  await answering(isDone);
  return (performance.now() - from) / 1000;
};

/** How many requests the operator has made. */
const requestsOf = async (operator: ChildProcess): Promise<number> => {
  const answer = once(operator, 'message');
  operator.send('requests?');
  return Number((await answer)[0]);
};
const QUIET_MS = 2_000;
/** Waits until the operator has written all statuses. */
const untilQuiet = async (operator: ChildProcess): Promise<void> => {
  for (let before = -1, now = await requestsOf(operator); before !== now; now = await requestsOf(operator)) {
    before = now;
    await wait(QUIET_MS);
  }
};

/** Seconds to add a Machine, to remove it, and to replace a lost Machine with a spare. */
const changes = async (api: Cluster, round: number): Promise<Readonly<Record<'more' | 'less' | 'lost', number>>> => {
  const [added, broken, spare] = [`new${round}`, `m${round}`, `spare${round}`];
  const add = () => declare(api, 'Machine', added, { cluster: 'large', groups: ['nodes'] });
  const more = await reaction(add, () => isReady(api, added));
  const less = await reaction(
    () => api.api('DELETE', `${OURS}/machines/${added}`),
    () => isGone(api, added),
  );
  await declare(api, 'Machine', spare, { cluster: 'large' });
  const lost = await reaction(
    () => breakNode(api, broken),
    () => isReady(api, spare),
  );
  return { more, less, lost };
};

const measure = async (count: number): Promise<void> => {
  const api = await startCluster();
  const kwok = await runKwok(api);
  const operator = spawn(process.execPath, [import.meta.filename, '--operator', api.kubeconfig], {
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  });
  try {
    createInterface({ input: operator.stdout! }).on('line', line => process.stderr.write(`${line}\n`));
    // A Node counts as lost after one second.
    await answering(() => declare(api, 'Cluster', 'large', { version: VERSION, lostAfterSeconds: 1 }));
    const limit = pLimit(16);
    const names = Array.from({ length: count }, (_each, index) => `m${index}`);
    await limit.map(names, name => api.api('POST', '/api/v1/nodes', nodeNamed(name)));
    await limit.map(names, name => answering(() => isNodeReady(api.api('GET', `/api/v1/nodes/${name}`))));
    const started = performance.now();
    await limit.map(names, name =>
      declare(api, 'Machine', name, { cluster: 'large', groups: name === 'm0' ? ['etcds', 'masters'] : ['nodes'] }),
    );
    const declared = performance.now();
    await untilQuiet(operator);
    const settled = performance.now() - QUIET_MS;

    const rounds = [await changes(api, 1), await changes(api, 2), await changes(api, 3)];
    const more = median(rounds.map(round => round.more));
    await untilQuiet(operator);
    const sample = async () => ({ requests: await requestsOf(operator), cpu: cpuOf(operator.pid!), version: await versionOf(api) });
    const before = await sample();
    await wait(60_000);
    const after = await sample();
    const columns = [
      ['machines', count],
      ['create all s', ((declared - started) / 1000).toFixed(1)],
      ['all statuses written s', ((settled - declared) / 1000).toFixed(1)],
      ['add one s', more.toFixed(1)],
      ['remove one s', median(rounds.map(({ less }) => less)).toFixed(1)],
      ['replace one s', median(rounds.map(({ lost }) => lost)).toFixed(1)],
      ['memory MB', memoryOf(operator.pid!).toFixed(0)],
      ['idle: heartbeats per minute', after.version - before.version],
      ['requests per minute', after.requests - before.requests],
      ['CPU s per minute', (after.cpu - before.cpu).toFixed(1)],
    ] as const;
    console.log([columns.map(([name]) => name), columns.map(() => '---:'), columns.map(([, cell]) => cell)].map(row).join('\n'));
  } finally {
    for (const child of [operator, kwok]) child.kill('SIGKILL');
    await api.stop();
  }
};
/** The resourceVersion, which grows with every write: in an idle cluster, with every heartbeat. */
const versionOf = async (api: Cluster): Promise<number> =>
  Number(((await api.api('GET', '/api/v1/nodes?limit=1'))['metadata'] as Manifest)['resourceVersion']);
const memoryOf = (pid: number): number => Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) / 1024;
/** In seconds: proc(5). */
const cpuOf = (pid: number): number => {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/^.*\) /, '')
    .split(' ');
  return (Number(fields[11]) + Number(fields[12])) / 100;
};

await (flags.operator === undefined ? measure(Number(flags.machines)) : runOperator(flags.operator));

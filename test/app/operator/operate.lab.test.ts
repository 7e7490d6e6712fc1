import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { Kubernetes } from '../../../src/cluster/kubernetes/client.ts';
import type { Manifest } from '../../../src/cluster/kubernetes/manifest.ts';
import { KplayError } from '../../../src/model/errors.ts';
import type { ClusterDriver } from '../../../src/app/operator/cluster-operator.ts';
import { operate } from '../../../src/app/operator/operate.ts';
import type { Run } from '../../../src/app/operator/plan.ts';
import { addNode, answering, BUILD_MS, type Cluster, startCluster } from '../../cluster/kubernetes/_cluster.ts';
import { lineHere } from '../../cluster/kubernetes/_task.ts';
import { conditionOf, declare, MERGE, OURS, ready } from './_objects.ts';

let api: Cluster;
beforeAll(async () => (api = await startCluster()), BUILD_MS);
afterAll(() => api.stop());

/** Runbooks as the API sees them: Nodes come, go, and run another version. One API has both the declared objects and the Nodes. */
class Playbooks implements ClusterDriver {
  readonly ran: string[] = [];
  version = '1.33.4';
  wrong: string | undefined;
  busy: string | undefined;
  /** Done once, while the next runbook runs. */
  meanwhile: (() => Promise<unknown>) | undefined;
  async connect(_cluster: unknown, signal: AbortSignal): Promise<Kubernetes> {
    const { items } = (await api.api('GET', '/api/v1/nodes')) as { items: readonly unknown[] };
    if (items.length === 0) throw new KplayError('E_CONNECT', 'no master answers');
    return await Kubernetes.connect(lineHere({ signal }), { kubeconfig: api.kubeconfig });
  }
  busyWith = async (): Promise<string | undefined> => this.busy;
  async run(_cluster: unknown, { runbook, vars, machines }: Run): Promise<string | undefined> {
    this.ran.push([runbook, ...Object.values(vars)].join(' '));
    if (this.wrong !== undefined) return this.wrong;
    const { meanwhile } = this;
    this.meanwhile = undefined;
    await meanwhile?.();
    if (runbook === 'replace.yaml') await api.api('DELETE', `/api/v1/nodes/${String(vars['lost'])}`);
    for (const { metadata } of machines) {
      const { name } = metadata;
      if (runbook === 'scale-in.yaml') await api.api('DELETE', `/api/v1/nodes/${name}`);
      else {
        if (runbook !== 'upgrade.yaml') await addNode(api, name).catch(() => undefined);
        await api.api('PATCH', `/api/v1/nodes/${name}/status`, ready(this.version), MERGE);
      }
    }
    return undefined;
  }
}

interface Operator extends AsyncDisposable {
  readonly said: readonly string[];
}
const start = async (driver: ClusterDriver, identity: string): Promise<Operator> => {
  const [over, said] = [new AbortController(), [] as string[]];
  const own = await Kubernetes.connect(lineHere({ signal: over.signal }), { kubeconfig: api.kubeconfig });
  const lease = { name: 'kplay-operate', namespace: 'default', identity };
  const done = operate({ api: own, namespace: 'default', lease, driver, log: message => said.push(message) });
  return {
    said,
    async [Symbol.asyncDispose]() {
      over.abort(new Error('the test is over'));
      await done;
      own[Symbol.dispose]();
    },
  };
};

const post = (kind: 'Cluster' | 'Machine', name: string, spec: Manifest): Promise<Manifest> => declare(api, kind, name, spec);
const apply = (what: string, patch: Manifest): Promise<Manifest> => api.api('PATCH', `${OURS}/${what}`, patch, MERGE);
const told = async (what: string): Promise<string> => {
  const { reason = '', message = '' } = (await conditionOf(api, what)) ?? {};
  return `${reason} ${message}`.trim();
};
const becomes = (what: string, condition: string | RegExp): Promise<void> =>
  answering(async () => expect(await told(what)).toMatch(condition), 30_000);
const isGone = (what: string): Promise<void> => answering(() => expect(api.api('GET', `${OURS}/${what}`)).rejects.toThrow('404'), 30_000);

let driver: Playbooks;
beforeEach(() => (driver = new Playbooks()));

test('a cluster from its first Machine to its last, by what is declared alone', { timeout: 180_000 }, async () => {
  await using operator = await start(driver, 'one');
  await answering(() => post('Cluster', 'prod', { version: '1.33.4' }));
  await becomes('clusters/prod', /^Incomplete no Machine is in the group etcds or masters/);
  await post('Machine', 'h1', { cluster: 'prod', groups: ['etcds', 'masters'], address: '192.0.2.1' });
  await becomes('clusters/prod', 'AsDeclared 1 machines run 1.33.4');
  await post('Machine', 'h2', { cluster: 'prod', groups: ['nodes'] });
  await becomes('machines/h2', 'AsDeclared');

  driver.wrong = 'h1: gate: no';
  await apply('clusters/prod', { spec: { version: '1.34.4' } });
  await becomes('clusters/prod', /^RunFailed upgrade.yaml: h1: gate: no/);
  [driver.wrong, driver.version] = [undefined, '1.34.5'];
  await apply('clusters/prod', { spec: { version: '1.34.5' } });
  await becomes('clusters/prod', 'AsDeclared 2 machines run 1.34.5');

  driver.busy = 'kplay run of ops, pid 1';
  await api.api('DELETE', `${OURS}/machines/h2`);
  await becomes('clusters/prod', 'Waiting waiting for kplay run of ops, pid 1');
  expect(await told('machines/h2')).toBe('Leaving');
  driver.busy = undefined;
  await isGone('machines/h2');
  await becomes('clusters/prod', 'AsDeclared 1 machines run 1.34.5');
  expect(driver.ran).toEqual(['site.yaml', 'scale-out.yaml h2', 'upgrade.yaml', 'upgrade.yaml', 'scale-in.yaml h2']);
  expect(operator.said).toContain('prod: upgrade.yaml: failed: h1: gate: no');

  const { items } = (await api.api('GET', '/api/v1/namespaces/default/events')) as { items: { reason: string; message: string }[] };
  const events = items.map(({ reason, message }) => `${reason} ${message}`);
  expect(events).toContain('Running scale-in.yaml: remove h2');
  expect(events).toContain('Failed h1: gate: no');
});

test('who is deleted while it joins is taken out again', { timeout: 60_000 }, async () => {
  await using _operator = await start(driver, 'one');
  driver.version = '1.34.5';
  driver.meanwhile = () => api.api('DELETE', `${OURS}/machines/h7`);
  await post('Machine', 'h7', { cluster: 'prod', groups: ['nodes'] });
  await isGone('machines/h7');
  expect(driver.ran).toEqual(['scale-out.yaml h7', 'scale-in.yaml h7']);
});

test('what goes well and changes nothing is not done over and over', { timeout: 60_000 }, async () => {
  await using _operator = await start(driver, 'one');
  driver.version = '1.34.5+other';
  await apply('clusters/prod', { spec: { version: 'v1.34.6' } });
  await becomes('clusters/prod', /^RunFailed upgrade.yaml: the run succeeded, but the cluster still differs from its spec/);
  driver.version = '1.34.5';
  await apply('clusters/prod', { spec: { version: 'v1.34.5' } });
  await becomes('clusters/prod', 'AsDeclared 1 machines run 1.34.5');
  expect(driver.ran).toEqual(['upgrade.yaml', 'upgrade.yaml']);
});

test('a Machine without a Cluster says so, and may go', { timeout: 60_000 }, async () => {
  await using _operator = await start(driver, 'one');
  await post('Machine', 'stray', { cluster: 'nowhere', groups: ['nodes'] });
  await becomes('machines/stray', 'NoCluster Cluster nowhere does not exist');
  await apply('machines/stray', { metadata: { finalizers: ['kplay.dev/machine'] } });
  await api.api('DELETE', `${OURS}/machines/stray`);
  await isGone('machines/stray');
});

test('a node becomes a master by a label, and a spare Machine takes the place of one that is lost', { timeout: 60_000 }, async () => {
  await using _operator = await start(driver, 'one');
  driver.version = '1.34.5';
  await post('Machine', 'h5', { cluster: 'prod', groups: ['nodes'] });
  await becomes('machines/h5', 'AsDeclared');
  await apply('machines/h5', { metadata: { labels: { 'groups.kplay.dev/masters': '' } } });
  await answering(
    async () => expect((await api.api('GET', `${OURS}/machines/h5`))['status']).toMatchObject({ groups: ['nodes', 'masters'] }),
    30_000,
  );
  await post('Machine', 'h6', { cluster: 'prod' });
  await becomes('machines/h6', 'Spare');
  const away = { status: { conditions: [{ type: 'Ready', status: 'Unknown', lastTransitionTime: '2026-01-01T00:00:00Z' }] } };
  await api.api('PATCH', '/api/v1/nodes/h5/status', away, MERGE);
  await becomes('machines/h6', 'AsDeclared');
  expect(await told('machines/h5')).toMatch(/^Broken h5 has been NotReady for \d+ min: replacing it with h6/);
  await becomes('clusters/prod', 'AsDeclared');
  expect(driver.ran).toEqual(['scale-out.yaml h5', 'scale-out.yaml h5', 'site.yaml', 'replace.yaml h5 h6', 'site.yaml']);
});

test('of two operators one works; the other goes on where it ended', { timeout: 180_000 }, async () => {
  const second = new Playbooks();
  const first = await start(driver, 'one');
  await answering(async () => expect(first.said).toContain('one is the leader'), 30_000);
  await using other = await start(second, 'two');
  driver.version = '1.34.5';
  await post('Machine', 'h3', { cluster: 'prod', groups: ['nodes'] });
  await becomes('machines/h3', 'AsDeclared');
  expect(second.ran).toEqual([]);
  await first[Symbol.asyncDispose]();
  await answering(async () => expect(other.said).toEqual(['two is the leader']), 30_000);
  second.version = '1.34.5';
  await post('Machine', 'h4', { cluster: 'prod', groups: ['nodes'] });
  await becomes('machines/h4', 'AsDeclared');
  expect([driver.ran, second.ran]).toEqual([['scale-out.yaml h3'], ['scale-out.yaml h4']]);
});

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { changedBy, command, crowd, kplayWith, kubectl, LAB, lab, NETWORK, on, type Run, SCRATCH, told } from './_cluster.ts';

const MINUTES = 60_000;
const [NODES, PODS] = [500, 1000];
const FAST = { 'kube-api-qps': 200, 'kube-api-burst': 200, 'leader-elect': 'false' };
/** Each Node takes a /24 of it. */
const VARS = `kube_pod_cidr=10.240.0.0/14\nkube_flags=${JSON.stringify({ 'kube-controller-manager': FAST, 'kube-scheduler': FAST })}\n`;

/** One real host, and a name for the node that is drained: nobody logs in there. */
const kplay = (...args: readonly string[]): Promise<Run> =>
  kplayWith(text => `${text.replaceAll(/^h[2-6].*\n/gm, '')}${VARS}[played]\nplayed-1\n`, ...args);
const tell = (what: string, { seconds }: { readonly seconds: number }): void =>
  console.log(`${what}: ${seconds.toFixed(1)} s at load ${crowd().toFixed(1)} a core`);
/** On the nodes that have a label. */
const runPods = async (label: string, replicas: number): Promise<void> => {
  await kubectl(`create deployment ${label} --image=none --replicas=0`);
  await kubectl(`patch deployment ${label} -p '{"spec":{"template":{"spec":{"nodeSelector":{"${label}":"yes"}}}}}'`);
  await kubectl(`rollout status deployment ${label}`);
  await kubectl(`scale deployment ${label} --replicas=${replicas}`);
  await kubectl(`rollout status deployment ${label} --timeout=10m`);
};

const PLAYED = `for n in $(seq ${NODES}); do printf '{"apiVersion":"v1","kind":"Node","metadata":{"name":"played-%s","labels":{"played":"yes"}}}' "$n"; done`;
const KWOK = `docker run -d --name kwok --network host -v /etc/kubernetes/admin.conf:/admin.conf:ro ${NETWORK}.1:10500/root/kwok:v0.8.0 \
kwok --config=/usr/local/bin/kwok.yaml --kubeconfig=/admin.conf --manage-nodes-with-label-selector=played --node-lease-duration-seconds=40`;
const API_FIGURES = `pid=$(pidof kube-apiserver); ticks() { awk '{ print $14 + $15 }' /proc/$pid/stat; }
before=$(ticks); sleep 20; echo "$(( ($(ticks) - before) / 20 )) % of a core, $(( $(ps -o rss= $pid) / 1024 )) MB"
curl -sSf --cacert /etc/kubernetes/pki/ca.crt --cert /etc/kubernetes/pki/scheduler.crt --key /etc/kubernetes/pki/scheduler.key \
  -o /dev/null -w 'all Nodes in %{time_total} s' https://127.0.0.1:6443/api/v1/nodes`;

const measure = async (when: string): Promise<void> => {
  console.log(`${when}: API server: ${await on('h1', API_FIGURES)}`);
  const status = await command('status');
  expect(status.stdout).toMatch(/^h1 .* Ready/m);
  console.log(status.stdout);
  tell(`${when}: status`, status);
  const converge = await command('converge', 'site.yaml', '-e', `pki_dir=${join(LAB, 'pki')}`, '--log-dir', SCRATCH);
  expect(converge).toMatchObject({ rc: 0 });
  tell(`${when}: converge`, converge);
};

describe.runIf(process.env['KPLAY_LAB'])(`${NODES} nodes that kwok plays`, { timeout: 20 * MINUTES }, () => {
  beforeAll(async () => {
    await lab('up', '1', '--docker');
    await lab('images', 'kubernetes');
    await lab('images', 'kwok');
    expect(told(await kplay('site.yaml', '--override', 'etcd_quorum@h1', '--override', 'apiserver@h1'))).toBe('');
  }, 60 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test('a cluster without them', () => measure('alone'));

  test('a test cluster of them comes and goes', async () => {
    const config = join(LAB, 'hosts/h1/root/etc/kubernetes/large.conf');
    const testCluster = (what: string): Promise<Run> => kplay('test-cluster.yaml', '-e', `cluster=large kubeconfig_to=${config} ${what}`);
    const up = await testCluster(`nodes=${NODES}`);
    expect(told(up)).toBe('');
    tell('up', up);
    expect(await kubectl("--kubeconfig /etc/kubernetes/large.conf get nodes | grep -c ' Ready'")).toBe(String(NODES));
    const down = await testCluster('state=absent');
    expect([told(down), existsSync(config)]).toEqual(['', false]);
    tell('down', down);
  });

  test(`the cluster itself has them, and ${PODS} pods on them`, async () => {
    await on('h1', `${KWOK} && ${PLAYED} >/tmp/nodes.json`);
    await kubectl('create -f - </tmp/nodes.json');
    await vi.waitFor(async () => expect(await kubectl("get nodes -l played | grep -c ' Ready'")).toBe(String(NODES)), {
      timeout: 5 * MINUTES,
      interval: 3000,
    });
    await runPods('played', PODS);
    await measure('with them');
  });

  test('one of them is drained', async () => {
    await kubectl('label node played-1 first=yes');
    await runPods('first', 20);
    const drain = await kplay('drain.yaml', '-e', 'node=played-1');
    expect([told(drain), changedBy(drain)]).toEqual(['', ['played-1 Drain the node']]);
    tell('drain', drain);
    expect(await kubectl('get pods --field-selector spec.nodeName=played-1 -o name')).toBe('');
  });
});

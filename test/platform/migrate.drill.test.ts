import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  changedBy,
  everywhere,
  installed,
  inventory,
  kplayOn,
  kubectl as inDocker,
  LAB,
  lab,
  NETWORK,
  OLD,
  on,
  otherKplayOn,
  type Run,
  SCRATCH,
  told,
} from '../cluster/_cluster.ts';
import { CONTAINER_SETTINGS, kubectl, MINUTES, mirror } from '../cluster/_servers.ts';
import { ALL_PARTS } from './_all-parts.ts';
import { FRUGAL_LOGS, logsOf } from './_logs.ts';
import { applyByHand, eventually, REGISTRY } from './_objects.ts';
import { ALONE, VARS } from './_platform.ts';
import { writeFiles } from './_shop.ts';

const HOSTS = ['h1', 'h4', 'h5'] as const;
const PARTS = ['storage', 'registry', 'ingress', 'addons', 'metrics', 'logs'];
const GROUPS = '[cephs]\nh1\nh4\nh5\n[registries]\nh4\nh5\n[log_brokers]\nh4\n[log_stores]\nh5\n';
const OWN_REGISTRY = `${ALL_PARTS.registry_address}:10500`;
const FILE = join(SCRATCH, 'hosts');
const LONG = { timeout: 40 * MINUTES };

const { stored } = logsOf({ inventory: FILE, kubectl, image: '' });
const declare = (vars: object, ...lines: readonly string[]): void => {
  inventory(text => [text.replaceAll(/^h[236].*\n/gm, ''), ...lines, GROUPS].join('\n'));
  const all = {
    ...VARS,
    ...ALL_PARTS,
    ...FRUGAL_LOGS,
    platform_parts: PARTS,
    ceph_files: { '/srv/osd': '10G' },
    pki_dir: join(LAB, 'pki'),
  };
  writeFiles(SCRATCH, { 'group_vars/all.json': JSON.stringify({ ...all, ...vars }) });
};
const succeeds = async (what: string, running: Promise<Run>): Promise<Run> => {
  const run = await running;
  expect(told(run), what).toBe('');
  console.log(`${what}: ${run.seconds.toFixed(0)} s`);
  return run;
};
const kplay = (...args: readonly string[]): Promise<Run> => succeeds(args[0]!, kplayOn(FILE, ...args));

/** Writes to its volume and to its log once. */
const KEEPER = {
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'keeper' },
  spec: {
    selector: { matchLabels: { app: 'keeper' } },
    template: {
      metadata: { labels: { app: 'keeper' } },
      spec: {
        terminationGracePeriodSeconds: 1,
        containers: [
          {
            name: 'keeper',
            image: `${OWN_REGISTRY}/apps/keeper:1`,
            imagePullPolicy: 'Always',
            command: ['sh', '-c', '[ -s /data/orders ] || echo "order $(date +%s)" | tee /data/orders; sync /data/orders; sleep 1d'],
            volumeMounts: [{ name: 'data', mountPath: '/data' }],
          },
        ],
      },
    },
    volumeClaimTemplates: [
      { metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '8Mi' } } } },
    ],
  },
};

const samplesAt = async (seconds: number): Promise<unknown> => {
  const url = `http://${NETWORK}.14:9090/api/v1/query?query=node_memory_MemFree_bytes&time=${seconds}`;
  const answer = await on('h4', `curl -fsS -K /etc/kplay-metrics/login -K - <<'END'\nurl = ${url}\nEND`);
  return (JSON.parse(answer) as { data: { result: unknown } }).data.result;
};

describe.runIf(process.env['KPLAY_LAB'])('a platform that 87b601c5 has installed', () => {
  const before = { order: '', seconds: 0, samples: [] as unknown };
  /** A new pod pulls the image from the registry, and mounts the volume. */
  const expectIntact = async (control: (args: string) => Promise<string>): Promise<void> => {
    await control('delete pod keeper-0');
    await eventually(async () => expect(await control('exec keeper-0 -- cat /data/orders')).toBe(before.order));
    await eventually(async () => expect(await stored('keeper')).toMatchObject([{ message: before.order }]));
    expect(await samplesAt(before.seconds)).toEqual(before.samples);
  };
  const expectConverged = async (): Promise<void> => expect(changedBy(await kplay('platform.yaml'))).toEqual([]);

  beforeAll(async () => {
    await lab('up', '1', '--docker');
    await lab('up', '2', '--docker', '--from', '4');
    for (const set of ['kubernetes', ...PARTS]) await lab('images', set);
    declare({});
    const directory = installed('87b601c5');
    for (const name of ['site.yaml', 'platform.yaml'])
      await succeeds(`${name} of 87b601c5`, otherKplayOn(directory, FILE, join(directory, 'playbooks', name), ...ALONE));
  }, 120 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test('has an image, a volume, a log line and metrics', LONG, async () => {
    const [from, to] = [`${REGISTRY}/root/web:1`, KEEPER.spec.template.spec.containers[0]!.image];
    await on(
      'h4',
      `echo '${ALL_PARTS.registry_users.builder}' | docker login -u builder --password-stdin ${OWN_REGISTRY} &&
      docker pull -q ${from} && docker tag ${from} ${to} && docker push -q ${to}`,
    );
    await applyByHand(KEEPER);
    await eventually(async () => {
      before.order = await inDocker('exec keeper-0 -- cat /data/orders');
      before.seconds = Math.floor(Date.now() / 1000) - 30;
      before.samples = await samplesAt(before.seconds);
      expect(before).toMatchObject({ order: expect.stringMatching(/^order/), samples: { length: HOSTS.length } });
      expect(await stored('keeper')).toMatchObject([{ message: before.order }]);
    });
  });

  test('is kept with its inventory unchanged', LONG, async () => {
    await kplay('site.yaml', ...ALONE);
    await kplay('platform.yaml');
    await expectConverged();
    await expectIntact(inDocker);
  });

  test("is moved to upstream's images, with a line that is still in a spool", LONG, async () => {
    await everywhere(HOSTS, `echo 'deb [trusted=yes] ${(await lab('packages')).trim()} ./' >/etc/apt/sources.list`);
    const sources = await mirror(OLD, 'platform');
    declare(
      { kube_defaults: 2, coredns_forward: [`${NETWORK}.1`], ceph_version: '20.2.5' },
      ...sources,
      'runtime_registry_scheme=http',
      ...CONTAINER_SETTINGS,
    );
    await kplay('migrate.yaml', ...ALONE);

    await kubectl('-n kplay-logs scale statefulset broker --replicas 0');
    await kubectl('-n kplay-logs wait --for=delete pod/broker-0 --timeout 3m');
    await kubectl(
      `run brief --image ${OWN_REGISTRY}/apps/keeper:1 --restart Never --rm --attach --command -- sh -c 'echo spooled; sleep 15'`,
    );
    const refused = await kplayOn(FILE, 'platform.yaml', '--tags', 'logs', '-e', 'platform_timeout=5');
    expect(refused.outcomes.filter(({ status }) => status === 'failed')).toMatchObject([
      { result: { results: expect.arrayContaining([expect.objectContaining({ stderr: expect.stringContaining('Restore Kafka') })]) } },
    ]);
    await kubectl('-n kplay-logs scale statefulset broker --replicas 1');

    await kplay('platform.yaml');
    await expectConverged();
    await expectIntact(kubectl);
    expect(await stored('brief')).toMatchObject([{ message: 'spooled' }]);
    expect(await on('h1', 'kplay-ceph ceph osd versions')).toMatch(/tentacle.*: 3/);
    const images =
      (await kubectl(`get pods -A -o jsonpath='{..spec..image}'`)) + (await everywhere(HOSTS, `docker ps --format '{{.Image}}'`)).join();
    expect(images).not.toContain('/root/');
  });
});

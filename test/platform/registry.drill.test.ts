import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import {
  changedBy,
  everywhere,
  type Host,
  kplayWith,
  kubectl,
  LAB,
  lab,
  NETWORK,
  OLD,
  on,
  type Run,
  SCRATCH,
  told,
} from '../cluster/_cluster.ts';
import { eventually } from './_objects.ts';
import { ALONE, expectRefusal, MINUTES, twice, VARS, withVars } from './_platform.ts';

/** h1 is the master, too. h5 is a client, and has the object store. */
const REGISTRIES = ['h1', 'h4'] as const;
const HOSTS = [...REGISTRIES, 'h5'] as const;
const ADDRESS = `${NETWORK}.102`;
const HERE = `${ADDRESS}:10500`;
const OUTSIDE = `${NETWORK}.1:10500`;
const BUNDLE = join(LAB, 'bundle');
const PASSWORD = 'no $one "reads" this: #hush';
const S3 = { endpoint: `http://${NETWORK}.15:8333`, bucket: 'images', access_key: 'registry', secret_key: 'hush/of+the/store' };
const IMAGES = 'registry redis crane haproxy keepalived pause web'.split(' ');
const DECLARED = {
  ...VARS,
  platform_parts: ['registry'],
  registry: HERE,
  registry_address: ADDRESS,
  registry_bundle: BUNDLE,
  registry_s3: S3,
  registry_users: { ci: PASSWORD },
  registry_mirrors: { 'far.invalid': { url: `http://${OUTSIDE}` } },
  registry_keep: { 'shop/*': 1 },
};
const OLDER = withVars({ registry_version: '2.8.2' });
const REMOVE = withVars({ platform_parts: [], remove: 'registry' });

const kplay = async (...args: readonly string[]): Promise<Run> => {
  const run = await kplayWith(text => `${text.replaceAll(/^h[236].*\n/gm, '')}[registries]\n${REGISTRIES.join('\n')}\n`, '--diff', ...args);
  expect(run.stdout.match(/.{0,200}(hush|PRIVATE KEY|requirepass \w{64})/)?.[0], 'a secret in the events').toBeUndefined();
  return run;
};
const platform = (...args: readonly string[]): Promise<Run> => kplay('platform.yaml', '--tags', 'registry', ...args);

const CURL = `curl -sS -m 20 --cacert /etc/docker/certs.d/${HERE}/kplay-registry.crt`;
const CTR_PULL = 'ctr -n drill content fetch --hosts-dir /etc/containerd/certs.d';
const tags = async (repository: string): Promise<string[]> =>
  (JSON.parse(await on('h5', `${CURL} -f https://${HERE}/v2/${repository}/tags/list`)) as { tags: string[] }).tags.toSorted();
const logIn = (password: string): Promise<string> => on('h5', `echo '${password}' | docker login -u ci --password-stdin ${HERE}`);
/** A web server with a layer of its own. */
const build = (name: string): Promise<string> =>
  on('h5', `printf 'FROM ${OUTSIDE}/root/web:1\\nWORKDIR /${name}\\n' | docker build -q -t ${HERE}/${name} -`);
const push = (name: string): Promise<string> => on('h5', `docker push -q ${HERE}/${name}`);
const holder = (): Promise<Host> =>
  eventually(async () => {
    const held = await everywhere(REGISTRIES, `ip -4 -o address show to ${ADDRESS}`);
    expect(held.filter(Boolean)).toHaveLength(1);
    return REGISTRIES[held.findIndex(Boolean)]!;
  });
const allServe = (): Promise<unknown> => eventually(() => everywhere(REGISTRIES, 'curl -sf http://127.0.0.1:10502/others'));
const cutPower = async (host: Host): Promise<void> => {
  // The connection may end with the host.
  await Promise.allSettled([on(host, 'touch /run/had-power; setsid -f reboot -nff')]);
  await eventually(() => on(host, '[ ! -e /run/had-power ] && docker ps'));
};

/** Docker and containerd pull an image that they do not have, again and again, from before `act` until after it. Gives the failures. */
const failedPulls = async (what: string, act: () => Promise<unknown>): Promise<string[]> => {
  const image = `${HERE}/root/pause:3.10`;
  const pulls = [`docker pull -q ${image} && docker rmi ${image}`, `${CTR_PULL} ${image} && ctr -n drill images rm --sync ${image}`];
  const counted = async (): Promise<number> => Number(await on('h5', 'grep -c ^ok /run/pulls || true'));
  await on('h5', ': >/run/pulls; touch /run/pulling');
  const loops = pulls.map(pull =>
    on(
      'h5',
      `while [ -e /run/pulling ]; do said=$({ ${pull}; } 2>&1) && echo ok || echo "$said" | tail -n 1; sleep 0.3; done >>/run/pulls`,
    ),
  );
  try {
    await eventually(async () => expect(await counted()).toBeGreaterThan(1));
    await act();
    const sofar = await counted();
    await eventually(async () => expect(await counted()).toBeGreaterThan(sofar + 10));
  } finally {
    await Promise.all([on('h5', 'rm /run/pulling'), ...loops]);
  }
  const lines = (await on('h5', 'cat /run/pulls')).split('\n');
  const failed = lines.filter(line => line !== 'ok');
  console.log(`${what}: ${failed.length} of ${lines.length} pulls failed`, ...failed);
  return failed;
};

const bucket = (options: string): Promise<string> =>
  on('h5', `curl -sSf -m 20 --aws-sigv4 aws:amz:us-east-1:s3 -u ${S3.access_key}:${S3.secret_key} ${options} ${S3.endpoint}/${S3.bucket}`);
const startStore = async (): Promise<void> => {
  if ((await on('h5', 'docker ps -qf name=^store$')) !== '') return;
  await on(
    'h5',
    `docker run -d --name store --net=host -e AWS_ACCESS_KEY_ID=${S3.access_key} -e AWS_SECRET_ACCESS_KEY=${S3.secret_key} ${OUTSIDE}/root/seaweedfs:4.18 \
    weed server -dir=/tmp -ip=${NETWORK}.15 -master.telemetry=false -master.volumeSizeLimitMB=256 -volume.max=32 -s3 -s3.port.iceberg=0`,
  );
  await eventually(() => bucket('-X PUT'));
};
const expectNothingLeft = async (): Promise<void> => {
  const left = `docker ps -aqf name=registry; ip -o address show to ${ADDRESS}
    find /etc /opt /run /var/lib /var/tmp -maxdepth 4 -name '*[a-z]-registry*' -o -name '${HERE}' -o -name far.invalid -o -name 'kplay-images.*'`;
  expect(await everywhere(HOSTS, left)).toEqual(['', '', '']);
};

describe.runIf(process.env['KPLAY_LAB'])('the registry', { timeout: 20 * MINUTES }, () => {
  const wasUp = existsSync(LAB);
  beforeAll(async () => {
    mkdirSync(join(SCRATCH, 'group_vars'), { recursive: true });
    writeFileSync(join(SCRATCH, 'group_vars/all.json'), JSON.stringify(DECLARED));
    await lab('up', '1', '--docker');
    await lab('up', '2', '--docker', '--from', '4');
    for (const set of ['kubernetes', 'registry']) await lab('images', set);
    await startStore();
  }, 90 * MINUTES);
  afterAll(() => (wasUp ? undefined : lab('down')), 5 * MINUTES);

  describe('before any cluster', () => {
    test('images go into a bundle', async () => {
      const vars = { via: 'h5', registry: OUTSIDE, from: `http://${OUTSIDE}`, to: BUNDLE, images: IMAGES.map(name => `root/${name}`) };
      await twice('into a bundle', () => kplay('images.yaml', ...withVars(vars)));
    });

    test('--check tells what would be done, and does nothing', async () => {
      const run = await platform('--check');
      expect(told(run)).toBe('');
      expect(changedBy(run).join('\n')).toContain('Run kplay-registry');
      await expectNothingLeft();
    });

    test('is installed from the bundle', async () => {
      await twice('registries', () => platform(...OLDER));
      for (const more of [['--check'], ['--limit', 'h4']]) {
        const run = await platform(...OLDER, ...more);
        expect([told(run), changedBy(run)]).toEqual(['', []]);
      }
    });

    test('is filled from the bundle, with the digests of before', async () => {
      await twice('out of a bundle', () => kplay('images.yaml', '-e', `from=${BUNDLE}`));
      const run = await kplay('images.yaml', '-e', `from=http://${OUTSIDE} images=root/web`);
      expect([told(run), changedBy(run)]).toEqual(['', []]);
    });

    test('only users push', async () => {
      await build('shop/cart:1');
      await expect(push('shop/cart:1')).rejects.toThrow('log in as one of');
      await expect(logIn('mistyped')).rejects.toThrow('log in as one of');
      await logIn(PASSWORD);
      await push('shop/cart:1');
      await on('h5', `docker logout ${HERE}`);
      await on('h4', `docker pull ${HERE}/shop/cart:1`);
      expect(
        await on(
          await holder(),
          `{ sed -n 's/^requirepass/AUTH/p' /etc/kplay-registry/redis.conf; echo RANDOMKEY; } | docker exec -i redis-registry redis-cli -p 10503`,
        ),
      ).toContain('blobs');
    });

    test('an upgrade fails no pull', async () => {
      expect(await failedPulls('upgrade', () => twice('upgrade', platform))).toEqual([]);
      for (const said of await everywhere(REGISTRIES, 'docker exec kplay-registry registry --version')) expect(said).toContain('2.8.3');
    });

    test('losing Redis or a registry fails no pull, and the last one is not restarted', async () => {
      const host = await holder();
      for (const loss of ['pause redis-registry', 'rm -f redis-registry', 'kill kplay-registry'])
        expect(await failedPulls(loss, () => on(host, `docker ${loss}`))).toEqual([]);
      expectRefusal(await platform(...OLDER, '--limit', `!${host}`), 'no other registry is serving');
      await twice('repair', platform);
    });

    test('a host without power costs at most the pulls that went through it', async () => {
      const host = await holder();
      expect(await failedPulls('power of the other host', () => cutPower(host === 'h1' ? 'h4' : 'h1'))).toEqual([]);
      await allServe();
      expect((await failedPulls('power of the holder', () => cutPower(host))).length).toBeLessThanOrEqual(2);
      await allServe();
    });

    test('all come back by themselves, with no registry to pull from', async () => {
      await Promise.all(REGISTRIES.map(cutPower));
      expect(await eventually(() => tags('root/web'))).toEqual(['1']);
      await allServe();
    });
  });

  describe('with a cluster', () => {
    test('that is founded from it; pods pull from it and through it', async () => {
      const images = `cni-plugins,flannel,coredns,etcd:3.5.35,hyperkube:v${OLD}`;
      await twice('between registries', () =>
        kplay('images.yaml', ...withVars({ from: `http://${OUTSIDE}/root`, to: `${HERE}/root`, images })),
      );
      await twice('cluster', () => kplay('site.yaml', ...ALONE));
      await kubectl(`run cart --image=${HERE}/shop/cart:1`);
      await kubectl('run far --image=far.invalid/root/web:1');
      await kubectl('wait --for=condition=Ready pod/cart pod/far --timeout=180s');
      await on('h4', `docker pull ${HERE}/far.invalid/root/web:1`);
      const run = await platform();
      expect([told(run), changedBy(run)]).toEqual(['', []]);
    });

    test('old images go, but for those that run; what was swept can be pushed again', async () => {
      await logIn(PASSWORD);
      for (const name of ['shop/cart:2', 'shop/cart:3']) await build(name).then(() => push(name));
      expect((await kplay('registry-gc.yaml', '--check')).stdout).toContain('["shop/cart:2"]');
      expect(await tags('shop/cart')).toEqual(['1', '2', '3']);
      const collect = async (): Promise<void> => {
        const run = await kplay('registry-gc.yaml');
        expect(told(run)).toBe('');
        expect(run.stdout).toContain(' 3 are freed');
      };
      expect(await failedPulls('collection', collect)).toEqual([]);
      // Not by the list of tags: SeaweedFS lists a folder for minutes after its last object has gone.
      const pulled = await Promise.allSettled([1, 2, 3].map(tag => on('h4', `${CTR_PULL} ${HERE}/shop/cart:${tag}`)));
      expect(pulled.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
      await push('shop/cart:2');
      await on('h4', `for tag in 1 2 3; do ${CTR_PULL} ${HERE}/shop/cart:$tag || exit; done`);
    });

    test('pushes are refused as long as a collector is at work', async () => {
      const upload = (): Promise<string> =>
        on('h5', `${CURL} -u 'ci:${PASSWORD}' -X POST -w '%{http_code}' https://${HERE}/v2/shop/cart/blobs/uploads/`);
      // As a run leaves it that was cut off.
      await on('h1', `docker run -d --name collector-registry ${HERE}/root/web:1 sleep 1d`);
      const collecting = kplay('registry-gc.yaml');
      await eventually(async () => expect(await upload()).toContain('push later'));
      expectRefusal(await platform(), 'The registry is read-only');
      await on('h1', 'docker rm -f collector-registry');
      expect(told(await collecting)).toBe('');
      expect(await upload()).toBe('202');
    });

    test('is neither removed nor given another store, and outlives the cluster', async () => {
      expectRefusal(await platform(...REMOVE), /only copy.*shop\/cart:1/);
      expectRefusal(await platform(...withVars({ registry_s3: { ...S3, bucket: 'other' } })), 'The images are in');
      expectRefusal(await platform(...withVars({ registry_s3: { ...S3, secret_key: 'mistyped' } })), 'cannot list the bucket');
      expect(told(await kplay('teardown.yaml', '-e', 'cluster=hosts backup=none'))).toBe('');
      expect(await tags('root/web')).toEqual(['1']);
    });
  });

  test('removal leaves nothing, in the bucket neither', async () => {
    expect(await bucket('')).toContain('<Key>');
    await twice('removal', () => platform(...REMOVE));
    await expectNothingLeft();
    expect(await bucket('')).not.toContain('<Key>');
  });

  describe('on a volume', () => {
    const shared = join(LAB, 'shared');
    const [cert, key] = [join(LAB, 'given.crt'), join(LAB, 'given.key')];
    const volume = withVars({ registry_s3: {}, registry_volume: '/mnt/registry' });
    const units = [...volume, ...withVars({ kube_pattern: 'systemd', registry_tls: { cert, key, ca: cert }, registry_open_to: [] })];

    test('that is not shared, it is refused', async () => {
      expectRefusal(await platform(...volume), 'not visible on h4');
    });

    test('a registry serves only while it has the volume', async () => {
      mkdirSync(shared);
      // A host sees what was mounted below its root when it booted.
      for (const host of REGISTRIES) execFileSync('mount', ['--bind', shared, join(LAB, 'hosts', host, 'root/mnt')]);
      await Promise.all(REGISTRIES.map(cutPower));
      await twice('on a volume', () => platform(...volume));
      expect(told(await kplay('registry-gc.yaml', ...volume))).toBe('');
      expect(told(await kplay('images.yaml', '-e', `from=${BUNDLE} images=root/pause`))).toBe('');
      const host = await holder();
      expect(await failedPulls('no volume', () => on(host, 'mount -t tmpfs empty /mnt && systemctl restart kplay-registry'))).toEqual([]);
      expectRefusal(await platform(...volume), 'mount the volume');
      await on(host, 'umount --lazy /mnt');
      await allServe();
    });

    test("under units, with the user's certificate, for users only", async () => {
      const request = `req -x509 -newkey rsa:2048 -nodes -subj /CN=given -addext subjectAltName=IP:${ADDRESS}`;
      execFileSync('openssl', [...request.split(' '), '-out', cert, '-keyout', key], { stdio: 'pipe' });
      await twice('under units', () => platform(...units));
      expect(await on('h5', `${CURL} -v https://${HERE}/ 2>&1`)).toContain('CN=given');
      await expect(on('h5', `docker logout ${HERE}; docker pull ${HERE}/root/pause:3.10`)).rejects.toThrow('log in as one of');
      await logIn(PASSWORD);
      expect(told(await kplay('registry-gc.yaml', ...units))).toBe('');
      await on('h5', `docker pull ${HERE}/root/pause:3.10`);
    });

    test('nothing is left of it either', async () => {
      await twice('removal', () => platform(...units, ...REMOVE));
      await expectNothingLeft();
      expect(readdirSync(shared)).toEqual([]);
    });
  });
});

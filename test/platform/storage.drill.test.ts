import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { sh } from '../../src/hosts/shell/sh.ts';
import { changedBy, everywhere, type Host, kplayWith, kubectl, lab, NETWORK, on, type Run, SCRATCH, told } from '../cluster/_cluster.ts';
import { eventually, pullPlug } from './_objects.ts';
import { expectRefusal, FRUGAL_CEPH, MINUTES, smallCluster, twice, withVars } from './_platform.ts';

const CEPHS = ['h1', 'h4', 'h5'] as const;
const ON = withVars({ platform_parts: ['storage'] });
const OLD = withVars({ ceph_version: '16.2.15' });
const BUSYBOX = `${NETWORK}.1:10500/root/web:1`;
const VARS = {
  ceph_files: { '/srv/osd': '4G' },
  ceph_osd_memory: '1G',
  ceph_config: { ...FRUGAL_CEPH, mds_beacon_grace: 30 },
};

/** Appends its node's name and the time to its volume each second, and goes on trying when that fails. */
const WRITER = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: writer}
spec:
  selector: {matchLabels: {app: writer}}
  template:
    metadata: {labels: {app: writer}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 1000}
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: NotIn, values: [h1]}]}]
      containers:
        - name: writer
          image: ${BUSYBOX}
          command: [sh, -c, 'while sleep 1; do date "+$NODE %s" >>/log/lines && sync /log/lines; done']
          env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
          volumeMounts: [{name: data, mountPath: /data}, {name: data, mountPath: /log, subPath: log}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOncePod], resources: {requests: {storage: 8Mi}}}
`;

const ceph = (words: string): Promise<string> => on('h1', `kplay-ceph ceph ${words} </dev/null`);
const written = async (): Promise<readonly string[]> => (await on('h1', 'cat /mnt/cephfs/volumes/*writer-0/log/lines')).split('\n');
const secondOf = (line = ''): number => Number(line.split(' ')[1]);
/** The node of the next line that is written. */
const writerNode = (): Promise<Host> => {
  const now = Date.now() / 1000;
  return eventually(async () => {
    const last = (await written()).at(-1);
    expect(secondOf(last)).toBeGreaterThan(now);
    return last?.split(' ')[0] as Host;
  });
};
/** Nothing that was written is lost by a fault, and the writing goes on. Gives the nodes that wrote, in their turns. */
const writersThrough = async (what: string, fault: (node: Host) => Promise<unknown>): Promise<readonly string[]> => {
  const node = await writerNode();
  const before = await written();
  await fault(node);
  await writerNode();
  const after = await written();
  expect(after.slice(0, before.length)).toEqual(before);
  const since = after.slice(before.length - 1);
  console.log(`${what}: no write for ${Math.max(...since.slice(1).map((line, i) => secondOf(line) - secondOf(since[i])))} s`);
  return since.map(line => line.slice(0, 2)).filter((name, i, names) => name !== names[i - 1]);
};
const untilReady = (node: Host): Promise<string> => kubectl(`wait --for=condition=Ready node/${node} --timeout=300s`);
const otherThan = (node: Host): Host => (node === 'h4' ? 'h5' : 'h4');

/** An empty disk in h5: a loop device over a new file. */
const plugDisk = async (): Promise<string> => {
  const file = join(SCRATCH, 'disk');
  execFileSync('truncate', ['--size=4G', file]);
  const device = execFileSync('losetup', ['--find', '--show', file], { encoding: 'utf8' }).trim();
  onTestFinished(async () => {
    execFileSync('losetup', ['--detach', device]);
    await on('h5', sh`rm ${device}`);
  });
  const numbers = execFileSync('stat', ['--printf=%Hr %Lr', device], { encoding: 'utf8' }).split(' ');
  await on('h5', sh`mknod ${device} b ${numbers}`);
  return device;
};

describe('storage', { timeout: 40 * MINUTES }, () => {
  const kplay = smallCluster(['storage'], { groups: { cephs: CEPHS }, vars: VARS });
  const platform = (...args: readonly string[]): Promise<Run> => kplay('platform.yaml', '--tags', 'storage', ...ON, ...args);
  const remove = (...args: readonly string[]): Promise<Run> => kplay('platform.yaml', '--tags', 'storage', '-e', 'remove=storage', ...args);
  const withCephs = (cephs: readonly Host[], ...args: readonly string[]): Promise<Run> =>
    kplayWith(
      text => `${text.replaceAll(/^h[236].*\n/gm, '')}[cephs]\n${cephs.join('\n')}\n`,
      'platform.yaml',
      '--tags',
      'storage',
      ...args,
    );
  const traces = (): Promise<readonly string[]> =>
    everywhere(
      CEPHS,
      `{ find /etc /etc/systemd/system /mnt /opt /run /srv /usr/local/sbin /var/lib -maxdepth 1; docker ps -a; docker images; cat /proc/mounts; } | awk '/ceph|srv.osd/'`,
    );

  test('a check before the first run makes nothing', async () => {
    const check = await platform('--check', '--diff');
    expect(told(check)).toBe('');
    expect(changedBy(check)).toEqual(
      expect.arrayContaining(['h1 Bootstrap the Ceph cluster', 'h1 Apply the StorageClasses and their provisioners']),
    );
    expect(await traces()).toEqual(['', '', '']);
  });

  test('is founded on two hosts, and grows to three', async () => {
    const first = await withCephs(['h4', 'h5'], ...ON, ...OLD, '-e', 'ceph_copies=2', '--diff');
    expect(told(first)).toBe('');
    expect(first.stdout, 'a key').not.toMatch(/AQ[\w+/]{36}==/);
    console.log(`founded: ${first.seconds.toFixed(1)} s`);
    await twice('a third host', () => platform(...OLD));
    expect(await ceph('mon stat')).toContain('3 mons');
    expect(await ceph('osd pool get cephfs-data size')).toBe('size: 3');
    for (const check of [await platform(...OLD, '--check'), await kplay('site.yaml', ...ON, '--check', '--tags', 'masters,nodes')])
      expect([told(check), changedBy(check)]).toEqual(['', []]);
    for (const name of ['kubelet', 'kube-controller-manager'])
      expect((await on('h1', `docker inspect --format '{{range .Mounts}}{{.Source}} {{end}}' ${name}`)).split(' ')).toEqual(
        expect.arrayContaining(['/sbin/modprobe', '/lib/modules', '/dev']),
      );
  });

  test('a claim gets a volume of its size', async () => {
    await kubectl(`apply -f - <<'END'${WRITER}END`);
    await writerNode();
    await expect(kubectl('exec writer-0 -- dd if=/dev/zero of=/data/much bs=1M count=64')).rejects.toThrow(/quota exceeded/i);
    await kubectl('exec writer-0 -- rm /data/much');
  });

  test('is upgraded daemon by daemon while it is written to', async () => {
    await writersThrough('upgrade', async () => {
      const run = await platform();
      expect(told(run)).toBe('');
      console.log(`upgrade: ${run.seconds.toFixed(1)} s`);
      const steps = run.outcomes.filter(({ task, status }) => status === 'ok' && /are (safe to stop|recovered)/.test(task.name));
      expect(steps.map(({ host, task }) => `${host} ${task.name.split(' are ').at(-1)}`).join()).toContain(
        CEPHS.map(host => `${host} safe to stop,${host} recovered`).join(),
      );
    });
    expect(await ceph('versions')).not.toContain('pacific');
    expect(await ceph('osd dump')).toContain('require_osd_release reef');
    expect(await kubectl('get nodes')).not.toContain('SchedulingDisabled');
    expectRefusal(await platform(...OLD), 'cannot be downgraded');
  });

  test('a killed client comes back, and nothing is written in its place', async () => {
    expect(await writersThrough('client killed', node => on(node, 'kill -KILL $(pidof ceph-fuse)'))).toHaveLength(1);
    await on('h1', 'systemctl stop cephfs');
    await expect(on('h1', 'mkdir /mnt/cephfs/mine')).rejects.toThrow('not permitted');
    expect(changedBy(await platform('--limit', 'h1'))).toEqual(['h1 Run the unit of cephfs']);
  });

  test('a node that is not heard of and still writes is fenced before its pod moves', async () => {
    const lost = await writerNode();
    expectRefusal(await kplay('fence.yaml', ...ON, '-e', `lost=${lost}`), `${lost} is still running`);
    const writers = await writersThrough('node cut off', async () => {
      await on(lost, 'docker stop kubelet');
      expect(told(await kplay('fence.yaml', ...ON, '-e', `lost=${lost}`))).toBe('');
      await writerNode();
      expect(told(await platform())).toBe('');
      expect(await ceph('auth ls')).not.toContain(`client.node.${lost}`);
      await on(lost, 'docker start kubelet');
      await untilReady(lost);
      expect(told(await platform())).toBe('');
    });
    expect(writers).toEqual([lost, otherThan(lost)]);
  });

  test('a node loses power: its pod moves, and no second host goes down', async () => {
    const lost = await writerNode();
    const writers = await writersThrough('power lost', async () => {
      await pullPlug(lost);
      expect(told(await kplay('fence.yaml', ...ON, '-e', `lost=${lost}`))).toBe('');
    });
    expect(writers).toEqual([lost, otherThan(lost)]);
    expectRefusal(
      await kplay('reboot.yaml', ...ON, '-e', `node=${otherThan(lost)}`, '-e', 'ceph_timeout=1'),
      'Ceph cannot tolerate stopping',
    );
    const restart = await platform('-e', 'ceph_osd_memory=2G', '-e', 'ceph_timeout=1');
    expect(told(restart)).toContain('Ceph cannot tolerate stopping mon on h1');
    await lab('up', '1', '--docker', '--from', lost.slice(1));
    await untilReady(lost);
    expect(told(await platform())).toBe('');
  });

  test('a reboot moves the pod, and CephFS is back by itself', async () => {
    const node = await writerNode();
    const writers = await writersThrough('reboot', async () =>
      expect(told(await kplay('reboot.yaml', ...ON, '-e', `node=${node}`))).toBe(''),
    );
    expect(writers).toEqual([node, otherThan(node)]);
    await eventually(() => on(node, 'ls /mnt/cephfs/volumes'));
  });

  test('a device becomes an OSD only when it is empty, outlives its folder, and leaves only without data', async () => {
    const device = await plugDisk();
    const named = withVars({ ceph_devices: `{{ ['${device}'] if inventory_hostname == 'h5' else [] }}` });
    await on('h5', sh`mkswap ${device}`);
    expectRefusal(await platform(...named), `${device} has swap on it`);
    await on('h5', sh`wipefs --all ${device}`);
    expectRefusal(await platform(...named), `${device} has data on it`);
    await on('h5', sh`blkdiscard ${device}`);
    expect(told(await platform(...named, '--limit', 'h5'))).toBe('');
    await on('h5', 'docker rm --force ceph-osd-3 ceph-mon && cd /var/lib/kplay-ceph && rm -r osd-3 mon');
    expect(told(await platform(...named, '--limit', 'h5'))).toBe('');
    expect(await ceph('osd stat')).toContain('4 osds: 4 up');
    expectRefusal(await platform('--limit', 'h5'), 'Ceph needs it');
    await ceph('osd out 3');
    await eventually(() => ceph('osd safe-to-destroy 3'));
    expect(told(await platform('--limit', 'h5'))).toBe('');
    expect(await ceph('osd stat')).toContain('3 osds: 3 up');
    expect(await on('h5', sh`wipefs ${device}`)).toBe('');
  });

  test('the API server takes the objects of ceph-csi, which cannot run here', async () => {
    const images = Object.fromEntries(['plugin', 'provisioner', 'attacher', 'resizer', 'registrar'].map(name => [name, `${BUSYBOX}-none`]));
    const run = await platform(...withVars({ storage_rbd_images: images, platform_timeout: 20 }), '--limit', 'h1', '--diff');
    expect(told(run)).toMatch(/Apply the StorageClasses and their provisioners: .*DaemonSet.*rbd-controller/);
    const key = await ceph('auth get-key client.csi');
    for (const secret of [key, btoa(key)]) expect(run.stdout).not.toContain(secret);
    expect(await kubectl('get -n kplay-storage secret rbd -o jsonpath={.data.userKey}')).toBe(btoa(key));
    expect(await kubectl('get storageclass rbd')).toContain('rbd.csi.ceph.com');
    expect(told(await platform('--limit', 'h1'))).toBe('');
  });

  test('removal is refused for claims, and for other data', async () => {
    expectRefusal(await remove('-e', 'erase=hosts'), 'default/data-writer-0');
    await kubectl('delete statefulset/writer pvc/data-writer-0');
    await eventually(async () => expect(await on('h1', 'ls /mnt/cephfs/volumes')).toBe(''));
    await on('h1', 'mkdir /mnt/cephfs/theirs && echo kept >/mnt/cephfs/theirs/file && kplay-ceph rados -p rbd create one </dev/null');
    expectRefusal(await remove(), 'Ceph still stores data: the pool rbd, theirs.');
  });

  test('a Ceph that is there is used by its keyring, and keeps its data', async () => {
    const theirs = withVars({
      storage_monitors: [`${NETWORK}.14`],
      storage_keyring: await ceph('fs authorize cephfs client.guest /theirs rwp'),
      storage_path: '/theirs',
    });
    expectRefusal(await withCephs([], ...ON, ...theirs), 'its own Ceph');
    // As if the cluster had never known it.
    const elsewhere = [...theirs, ...withVars({ ceph_dir: '/etc/none', ceph_data: '/var/lib/none' })];
    await everywhere(CEPHS, 'systemctl stop cephfs && rm -r /etc/kplay-cephfs');
    await twice('by a keyring', () => withCephs([], ...ON, ...elsewhere));
    expect(await everywhere(CEPHS, 'cat /mnt/cephfs/file')).toEqual(['kept', 'kept', 'kept']);
    expect(told(await withCephs([], ...elsewhere, '-e', 'remove=storage'))).toBe('');
    expectRefusal(await remove(), 'theirs');
  });

  test('removal leaves nothing', async () => {
    await twice('removal', () => remove('-e', 'erase=hosts'));
    expect(await traces()).toEqual(['', '', '']);
    expect(await kubectl('get namespaces,storageclasses,pv,clusterroles,csidrivers')).not.toMatch(/kplay-storage|ceph|rbd/);
    expect(await on('h1', 'docker inspect kubelet kube-controller-manager')).not.toContain('modprobe');
  });
});

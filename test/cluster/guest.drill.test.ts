import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { lab, on } from './_cluster.ts';
import { addressOf, EXTERNAL_NAME, expectReady, init, kubectl, MINUTES, mirror, set, succeeds } from './_servers.ts';

const SLOW = { timeout: 60 * MINUTES };
const PATIENTLY = { timeout: 20 * MINUTES, interval: 10_000 };
const POD = { spec: { nodeName: 'h2', containers: [{ name: 'guest', resources: { limits: { memory: '64Mi' } } }] } };

const expectPodWorks = (): Promise<void> =>
  vi.waitFor(async () => {
    const address = await kubectl(`get pod guest -o jsonpath='{.status.podIP}'`);
    expect(await on('h1', `curl -s -m 10 http://${address}:9376`)).toBe('guest');
    expect(await kubectl(`exec guest -- nslookup -type=A ${EXTERNAL_NAME}`)).toContain(`Name:\t${EXTERNAL_NAME}`);
  }, PATIENTLY);

/** Needs QEMU: test/setup/prepare.sh vm. The guest is emulated, so the control plane stays in a container. */
describe.runIf(process.env['KPLAY_LAB'])('a host with its own kernel, cgroup v2, AppArmor and swap', () => {
  beforeAll(async () => {
    await lab('up', '1', '--kind', 'debian13');
    await init([`root@${addressOf('h1')}`], await mirror());
    await succeeds('site.yaml');
    await lab('up', '1', '--from', '2', '--kind', 'vm');
  }, 90 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test('joins as a worker, without the settings that containers need', SLOW, async () => {
    set('[nodes]', `h2 ansible_host=${addressOf('h2')} node_kubelet_config={} node_proxy_config={}`);
    await succeeds('scale-out.yaml', '-e', 'new=h2', '--timeout', '120');
    await expectReady(['h1', 'h2']);
    expect(await on('h2', 'swapon --noheadings')).toBe('');
  });

  test('runs a pod under its memory limit and AppArmor', SLOW, async () => {
    const image = await kubectl(`get deployment -n kplay-smoke web -o jsonpath='{.spec.template.spec.containers[0].image}'`);
    const overrides = `--override-type strategic --overrides '${JSON.stringify(POD)}'`;
    await kubectl(`run guest --image ${image} ${overrides} -- serve-hostname`);
    await expectPodWorks();
    const [limit, profile] = (await kubectl('exec guest -- sh -c "cat /sys/fs/cgroup/memory.max /proc/1/attr/current"')).split('\n');
    expect([limit, profile]).toEqual([String(64 * 2 ** 20), 'cri-containerd.apparmor.d (enforce)']);
  });

  test('has its kernel modules and sysctls, no swap, and the pod after a reboot', SLOW, async () => {
    const bootId = (): Promise<string> => on('h2', 'cat /proc/sys/kernel/random/boot_id');
    const before = await bootId();
    await on('h2', 'systemd-run --quiet --on-active=3 --timer-property=AccuracySec=1 reboot');
    await vi.waitFor(async () => expect(await bootId()).not.toBe(before), PATIENTLY);
    await expectPodWorks();
    expect(await on('h2', 'sysctl -n net.bridge.bridge-nf-call-iptables net.ipv4.ip_forward; swapon --noheadings')).toBe('1\n1');
  });
});

import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { changedBy, type Host, kplayOn, LAB, lab, NETWORK, on, type Run, told, typed } from './_cluster.ts';

/** What a user does with fresh servers, in the lab of _cluster.ts. The inventory goes with the lab. */
export const INVENTORY = join(LAB, 'inventories/prod');
export const VIP = `${NETWORK}.100`;
/** A name that only the DNS server on the lab's bridge knows. */
export const EXTERNAL_NAME = 'external.example.test';
export const MINUTES = 60_000;

export const addressOf = (host: Host): string => `${NETWORK}.${10 + Number(host.slice(1))}`;

/** Starts the lab's mirror, and gives the inventory lines that use it. */
export const mirror = async (...versions: readonly string[]): Promise<readonly string[]> => [
  `artifact_mirror=${(await lab('mirror', ...versions)).trim()}`,
  `artifact_ca=${LAB}/mirror-ca.crt`,
];
export const CONTAINER_SETTINGS = readFileSync('demo/containers.ini', 'utf8').trim().split('\n');

/** Later lines of [all:vars] replace earlier ones. */
export const set = (...lines: readonly string[]): void => appendFileSync(INVENTORY, `${lines.join('\n')}\n`);

/** INI values are Python literals. */
export const setJson = (vars: object): void =>
  set(...Object.entries(vars).map(([name, value]) => `${name}=${JSON.stringify(value).replaceAll(':false', ':False')}`));

/** `kplay init`, then the lines that the lab needs. */
export const init = async (args: readonly string[], lines: readonly string[]): Promise<void> => {
  const login = ['--private-key', `${LAB}/id_ed25519`, '--ssh-common-args', `-o UserKnownHostsFile=${LAB}/known_hosts`];
  const { rc, stderr } = await typed('init', 'prod', ...args, '--directory', join(LAB, 'inventories'), ...login);
  expect(rc, stderr).toBe(0);
  set(...lines, ...CONTAINER_SETTINGS, `smoke_external_name=${EXTERNAL_NAME}`);
};

export const run = (...args: readonly string[]): Promise<Run> => kplayOn(INVENTORY, ...args);
export const succeeds = async (...args: readonly string[]): Promise<Run> => {
  const result = await run(...args);
  expect([told(result), result.rc], told(result)).toEqual(['', 0]);
  console.log(`${args.join(' ')}: ${result.seconds.toFixed(0)} s`);
  return result;
};
export const expectConverged = async (...args: readonly string[]): Promise<void> =>
  expect(changedBy(await succeeds('site.yaml', ...args))).toEqual([]);

export const kubectl = (args: string, by: Host = 'h1'): Promise<string> =>
  on(by, `kubectl --kubeconfig /etc/kubernetes/admin.conf ${args}`);

export const expectReady = (hosts: readonly string[], timeout = 3 * MINUTES): Promise<void> =>
  vi.waitFor(
    async () => {
      const rows = (await kubectl('get nodes --no-headers')).split('\n').map(line => line.split(/\s+/).slice(0, 2).join(' '));
      expect(rows).toEqual(hosts.map(host => `${host} Ready`));
    },
    { timeout, interval: 2000 },
  );

/** Asks from inside a pod, with the pod's own resolv.conf. */
export const expectPodsResolve = (): Promise<void> =>
  vi.waitFor(
    async () => {
      const lookUp = (name: string): Promise<string> => kubectl(`exec -n kplay-smoke deployment/web -- nslookup -type=A ${name}`);
      expect(await lookUp(EXTERNAL_NAME)).toMatch(new RegExp(`Address: ${NETWORK}.1$`, 'm'));
      expect(await lookUp('kubernetes.default.svc.cluster.local')).toContain('Address: 10.96.0.1');
    },
    { timeout: 2 * MINUTES, interval: 2000 },
  );

const RUNNING_IMAGES = `
ctr -n k8s.io tasks ls -q | while read -r id; do ctr -n k8s.io containers ls "id==$id" | awk 'NR == 2 { print $2 }'; done
! command -v docker >/dev/null || docker ps --format '{{.Image}}'
cat /etc/systemd/system/*.service | sed -n 's|^RootDirectory=/opt/kplay/||p' | while read -r name; do ctr -n k8s.io images ls -q | grep "/$name$" || echo "$name"; done`;
const UPSTREAM = /^(registry\.k8s\.io\/|gcr\.io\/etcd-development\/|ghcr\.io\/flannel-io\/|(docker\.io\/library\/)?haproxy:)/;

/** The images of all containers and units on the hosts. */
export const expectUpstreamImages = async (hosts: readonly Host[]): Promise<void> => {
  const images = (await Promise.all(hosts.map(host => on(host, RUNNING_IMAGES)))).flatMap(text => text.split('\n'));
  expect(images.filter(image => !UPSTREAM.test(image))).toEqual([]);
  for (const name of ['etcd', 'kube-apiserver', 'kube-proxy', 'flannel', 'haproxy', 'coredns'])
    expect(images.join('\n')).toContain(`${name}:`);
};

/** What every installation must give. */
export const expectWorkingCluster = async (hosts: readonly Host[], ...options: readonly string[]): Promise<void> => {
  await expectReady(hosts);
  await expectUpstreamImages(hosts);
  await expectPodsResolve();
  await expectConverged(...options);
};

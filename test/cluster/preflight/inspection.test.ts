import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { hostname, release } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { connectivityScript, parseConnectivity } from '../../../src/cluster/preflight/connectivity.ts';
import { inspectionScript } from '../../../src/cluster/preflight/inspection.ts';
import { formatCidr } from '../../../src/cluster/ipv4.ts';
import { parseReport } from '../../../src/cluster/preflight/report.ts';
import { busyboxFolder, tempFolder } from '../../hosts/transport/_shells.ts';

const canIsolate = spawnSync('unshare', ['-n', '-p', '-f', '--mount-proc', 'true']).status === 0;

/** Runs scripts on a host of their own: new network and PID namespaces, with the network 10.1.0.0/24. */
const isolated = (shell: string, setup: string, script: string): string =>
  execFileSync(
    'unshare',
    [
      '-n',
      '-p',
      '-f',
      '--mount-proc',
      'sh',
      '-ec',
      `
    ip link set lo up
    ip link add eno1 type veth peer name far
    ip address add 10.1.0.5/24 dev eno1
    ip link set eno1 up; ip link set far up
    ${setup}
    ${shell}`,
    ],
    { input: script, encoding: 'utf8' },
  );

/** Starts a process with this name and these arguments, and waits until it runs. */
const fake = (directory: string, name: string, args: string): string => `
  printf '#!/bin/sh\\n: >"$0.up"; sleep 600\\n' >${directory}/${name}; chmod +x ${directory}/${name}
  ${directory}/${name} ${args} </dev/null >/dev/null 2>&1 &
  until [ -e ${directory}/${name}.up ]; do sleep 0.05; done`;

describe.skipIf(!canIsolate)('on a real kernel', () => {
  test.for(['dash', 'busybox'])('the inspection runs with %s', shell => {
    const directory = tempFolder();
    mkdirSync(join(directory, "etcd's data/member"), { recursive: true });
    const setup = `
      ip route add default via 10.1.0.1; ip route add 172.20.0.0/14 via 10.1.0.2; ip route add blackhole 10.7.0.0/16
      busybox httpd -p 6443 -h ${directory}
      ${fake(directory, 'keepalived', '--dont-fork')}
      ${fake(directory, 'etcd', '--token secret --advertise-client-urls=https://10.1.0.5:2379')}`;
    const command = shell === 'dash' ? 'dash' : `PATH=${busyboxFolder()} sh`;
    const output = isolated(command, setup, inspectionScript(join(directory, "etcd's data")));
    const report = parseReport(output);
    expect(report).toMatchObject({
      isRoot: true,
      hostname: hostname(),
      kernel: release(),
      addresses: [{ address: '10.1.0.5', device: 'eno1' }],
      listeningPorts: [6443],
      hasEtcdData: true,
      isMember: true,
      keepalivedConfigs: ['/etc/keepalived/keepalived.conf'],
      etcdUrls: ['https://10.1.0.5:2379'],
    });
    expect(report.interfaces).toEqual(expect.arrayContaining(['lo', 'eno1']));
    expect(report.freeMb).toBeGreaterThan(0);
    expect(report.routes.map(({ network, hasGateway }) => [formatCidr(network), hasGateway])).toEqual([
      ['0.0.0.0/0', true],
      ['10.1.0.0/24', false],
      ['172.20.0.0/14', true],
    ]);
    expect(output).not.toContain('secret');
  });

  test('an open or refusing port passes; a silent or unreachable one is blocked; a free VIP has no holder', () => {
    const setup = `busybox httpd -p 6443 -h ${tempFolder()}; ip neigh add 10.1.0.6 lladdr 02:00:00:00:00:06 dev eno1
      ip neigh add 10.1.0.100 lladdr 02:00:00:00:00:07 dev eno1 nud reachable`;
    const targets = ['10.1.0.5:6443', '10.1.0.5:2379', '10.1.0.6:2380', '10.2.0.7:10250'];
    expect(parseConnectivity(isolated('dash', setup, connectivityScript({ targets, vip: '10.1.0.100:8443' })))).toEqual({
      blocked: [
        { address: '10.2.0.7', port: 10250, why: 'rejected or unreachable' },
        { address: '10.1.0.6', port: 2380, why: 'timed out' },
      ],
      vipHolder: undefined,
      isUnchecked: false,
    });
  });
});

test('an inspection that was cut short is an error', () => {
  expect(() => parseReport('uid 0\nhostname a\n')).toThrow('did not finish');
});

test.for([
  ['containerd github.com/containerd/containerd 1.6.20~ds1 1.6.20~ds1-1+b1', '1.6.20'],
  ['containerd github.com/containerd/containerd/v2 v2.3.7 0123abc', '2.3.7'],
  ['containerd containerd.io 1.7.27 05044ec', '1.7.27'],
])('the version in "%s"', ([line, version]) => {
  expect(parseReport(`containerd ${line}\nend`).containerdVersion).toBe(version);
});

import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { hostViewScript, noViewAfter, viewFrom } from '../../../src/engine/remote/host-processes.ts';
import type { HostView, NoView } from '../../../src/cluster/guard/guard.ts';
import { sh } from '../../../src/hosts/shell/sh.ts';
import { connectBy, shells, tempFolder } from '../../hosts/transport/_shells.ts';

const UID = '0f6a3c1e-52b7-4d0c-9a41-7be2c8d95f10';
const STATIC_UID = '9c1b7e02d4a85f36b0e1c7d2a3f49b58';
const SYSTEMD_UID = UID.replaceAll('-', '_');

interface Host {
  /** The cgroups of processes named etcd, all in the host's network, with PIDs from 2. */
  readonly etcds?: readonly string[];
  /** The cgroup of PID 1; null where it is hidden. */
  readonly init?: string | null;
  readonly docker?: string;
  readonly systemctl?: string;
  readonly patienceSeconds?: number;
}

describe.each(shells)('the view of a host on $name', ({ argv }) => {
  /** Runs the script on a copy of /proc, with scripts for docker and systemctl. */
  const viewOf = async (host: Host): Promise<HostView | NoView> => {
    const { etcds = [], init = '/init.scope', docker = ':', systemctl = ':', patienceSeconds = 120 } = host;
    const root = tempFolder();
    for (const [index, cgroup] of [init, ...etcds].entries()) {
      const process = join(root, 'proc', String(index + 1));
      const name = index === 0 ? 'systemd' : 'etcd';
      mkdirSync(join(process, 'ns'), { recursive: true });
      symlinkSync('net:[1]', join(process, 'ns/net'));
      writeFileSync(join(process, 'comm'), `${name}\n`);
      writeFileSync(join(process, 'cmdline'), `${name}\0`);
      writeFileSync(join(process, 'cgroup'), `1:name=systemd:${cgroup}\n0::${cgroup}\n`);
    }
    if (init === null) rmSync(join(root, 'proc/1'), { recursive: true });
    for (const [name, body] of Object.entries({ docker, systemctl }))
      writeFileSync(join(root, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
    const script = hostViewScript('etcd', patienceSeconds).replaceAll('/proc/', `${root}/proc/`);
    const connection = await connectBy(argv);
    const output = await connection.run({ script: [sh`PATH=${root}:$PATH`, script].join('\n') });
    await connection.close();
    return viewFrom(output);
  };

  test.each([
    ['a unit', '/system.slice/etcd.service', true],
    ['a Docker container', `/system.slice/docker-${STATIC_UID}${STATIC_UID}.scope`, true],
    ['a static pod', `/kubepods/besteffort/pod${STATIC_UID}/abc`, true],
    ['a static pod under systemd', `/kubepods.slice/kubepods-pod${STATIC_UID}.slice/cri-containerd-abc.scope`, true],
    ["a user's pod", `/kubepods/burstable/pod${UID}/abc`, false],
    ["a user's pod under systemd", `/kubepods.slice/kubepods-pod${SYSTEMD_UID}.slice/cri-containerd-abc.scope`, false],
  ])('etcd in %s', async (_where, cgroup, isMember) => {
    expect(await viewOf({ etcds: [cgroup] })).toMatchObject({ processes: isMember ? [{ pid: 2 }] : [] });
  });

  test('a host that itself runs in a pod keeps its member', async () => {
    const host = `/kubepods/pod${UID}/abc`;
    const etcds = [`${host}/kubepods/pod${UID.replace('0f', '11')}/def`, `${host}/kubepods/pod${STATIC_UID}/def`];
    expect(await viewOf({ init: host, etcds })).toMatchObject({ processes: [{ pid: 3 }] });
  });

  test('containers and units that will or may start it again', async () => {
    const docker = `case $* in *restarting*) echo 'returning container etcd'; echo 'returning container web' ;; *) echo 'stopped container etcd-old' ;; esac`;
    const systemctl = `case $1 in list-units) echo 'etcd.service loaded activating' ;; *) echo 'etcd2.service disabled' ;; esac`;
    expect(await viewOf({ docker, systemctl })).toMatchObject({
      returning: ['container etcd', 'unit etcd.service'],
      stopped: ['container etcd-old', 'unit etcd2.service'],
    });
    expect(await viewOf({ docker: 'exit 1', systemctl: 'exit 1' })).toMatchObject({ returning: [], stopped: [] });
  });

  test('a frozen Docker or systemd is named, and the processes are still seen', async () => {
    const frozen = 'exec sleep 1000';
    expect(await viewOf({ etcds: ['/'], docker: frozen, systemctl: frozen, patienceSeconds: 1 })).toMatchObject({
      processes: [{ pid: 2 }],
      returning: [expect.stringContaining('Docker does not answer'), expect.stringContaining('systemd does not answer')],
    });
  });

  test('hidden processes call for root', async () => {
    expect(await viewOf({ init: null })).toEqual({ cause: expect.stringContaining('hidden'), hint: 'run as root (become: true)' });
  });
});

test('any other failure gives its own cause, and no advice to become root', () => {
  const views = [
    noViewAfter(new Error('no route to h1')),
    viewFrom({ rc: 2, stdout: Buffer.alloc(0), stderr: Buffer.from('sh: Cannot fork\n') }),
  ];
  expect(views).toMatchObject([{ cause: expect.stringContaining('no route to h1') }, { cause: expect.stringContaining('Cannot fork') }]);
  expect(JSON.stringify(views)).not.toMatch(/hidden|root/);
});

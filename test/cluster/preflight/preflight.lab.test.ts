import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { hostOf, keyOf, knownHostsOf, labFromEnv } from '../../../src/lab/lab.ts';
import { folder, kplay as cli } from '../../cli/_kplay.ts';
import { changedBy, kplay, told } from '../etcd/_cluster.ts';
import { execute } from '../../tasks/_converge.ts';
import { labShell } from '../../tasks/_lab.ts';

const lab = labFromEnv();
const address = (number: number): string => hostOf(lab, number).address;
const on = (host: string, script: string): void => expect(execute(labShell(host), script).rc).toBe(0);

test('init warns, and site.yaml then reports the problems of all hosts in one failure', async () => {
  on('h5', 'systemd-run --quiet --collect --unit=squatter --socket-property=ListenStream=10250 sleep 600');
  onTestFinished(() => on('h5', 'systemctl stop squatter.socket; systemctl stop squatter.service || true'));
  on('h6', `ip route add prohibit ${address(4)}`);
  onTestFinished(() => on('h6', `ip route del prohibit ${address(4)}`));

  const cwd = folder({});
  const hosts = [4, 5, 6].map(number => `root@${address(number)}`);
  const login = ['--private-key', keyOf(lab), '--ssh-common-args', `-o UserKnownHostsFile=${knownHostsOf(lab)}`];
  const init = await cli(cwd, ['init', 'prod', ...hosts, '--vip', address(7), ...login]);
  expect(init.code).toBe(0);
  for (const phrase of ['(ss -ltnp)', 'firewalls', 'ARP']) expect(init.stderr.replaceAll('\n', ' ')).toContain(phrase);

  const inventory = join(cwd, 'inventories/prod');
  appendFileSync(inventory, 'artifact_mirror=https://127.0.0.1:1\nnode_interface=host0\n');
  const run = await kplay('-i', inventory, 'site.yaml');
  expect(run.rc).toBe(2);
  expect(changedBy(run)).toEqual([]);
  expect(run.outcomes.filter(({ status }) => status === 'failed')).toHaveLength(1);
  expect(told(run)).toContain('- h5: port 10250 is already in use');
  expect(told(run)).toContain(`- h6: cannot connect to h4 (${address(4)}) on TCP port 2379, 2380, 6443, 8443`);
  expect(told(run)).toContain(`kube_vip ${address(7)} is in use`);
  expect(told(run)).toMatch(/- h4, h5, h6: .*\[artifacts\]/);
});

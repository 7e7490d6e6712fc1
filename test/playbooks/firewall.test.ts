import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, kplay } from '../cli/_kplay.ts';

const CLUSTER = '[etcds]\ne ansible_host=10.0.0.5\n[masters]\nm ansible_host=192.0.2.1 node_address=10.0.0.11\n[nodes]\n10.0.0.21\n';

/** Gives the sources that ufw would admit to a port, host after host. */
const firewallsOf = async (hosts: string, vars: object = {}): Promise<(port: number | string) => unknown> => {
  const msg = "{{ '== ufw' | kplay.cluster.firewall_commands(inventory_hostname, host_cluster_network) }}";
  const tasks = [{ include_role: { name: 'host', tasks_from: 'firewall', public: true } }, { debug: { msg } }];
  const dir = folder({ hosts, 'play.yml': JSON.stringify([{ hosts: 'all', gather_facts: false, vars, tasks }]) });
  const { code, stdout } = await kplay(dir, ['run', '-i', 'hosts', 'play.yml', '-c', 'local', '-e', 'host_firewall=keep'], {
    ANSIBLE_ROLES_PATH: join(import.meta.dirname, '../../playbooks/roles'),
  });
  expect(code, stdout).toBe(0);
  return port => stdout.match(new RegExp(`(?<=from )\\S+(?= to \\S+ port ${port} )`, 'g')) ?? [];
};

test("each host's firewall rules admit the addresses of the right groups", async () => {
  const sources = await firewallsOf(CLUSTER);
  expect(sources(2379)).toEqual(['10.0.0.5', '10.0.0.11']);
  expect(sources(10250)).toEqual(['10.0.0.11', '10.0.0.21', '10.0.0.11', '10.0.0.21']);
  expect([80, 3300, 9100, 10500].flatMap(sources)).toEqual([]);
});

test("the platform's ports are opened to those who use them", async () => {
  const sources = await firewallsOf(`${CLUSTER}[cephs]\n10.0.0.31\n[registries]\n10.0.0.41\n`, {
    platform_parts: ['storage', 'registry', 'ingress', 'metrics'],
    ingress_address: '10.0.0.101',
    ingress_tcp: { 5432: 30432 },
    metrics_servers: ['m'],
    metrics_exporter_port: 9101,
  });
  for (const port of [3300, 6789, '6800:7568']) expect(sources(port)).toEqual(['10.0.0.11', '10.0.0.21', '10.0.0.31']);
  for (const port of [80, 443, 5432, 10500]) expect(sources(port)).toEqual(['0.0.0.0/0']);
  for (const port of [9090, 9093]) expect(sources(port)).toEqual(['10.0.0.5', '10.0.0.11', '10.0.0.21', '10.0.0.31', '10.0.0.41']);
  expect(sources(10501)).toEqual(['10.0.0.41']);
  expect(sources(9094)).toEqual(['10.0.0.11', '10.0.0.11']);
  expect(sources(9101)).toEqual(Array.from({ length: 5 }, () => '10.0.0.11'));
});

test('an ingress on an address of MetalLB opens no port', async () => {
  const sources = await firewallsOf(CLUSTER, { ingress_address: '10.0.0.101', metallb_addresses: ['10.0.0.96/28'] });
  expect(sources(443)).toEqual([]);
});

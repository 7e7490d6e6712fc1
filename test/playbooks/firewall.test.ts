import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folder, kplay } from '../cli/_kplay.ts';

test("each host's firewall rules admit the addresses of the right groups", async () => {
  const msg = "{{ '== ufw' | kplay.cluster.firewall_commands(inventory_hostname, host_cluster_network) }}";
  const tasks = [{ include_role: { name: 'host', tasks_from: 'firewall', public: true } }, { debug: { msg } }];
  const dir = folder({
    hosts: '[etcds]\ne ansible_host=10.0.0.5\n[masters]\nm ansible_host=192.0.2.1 node_address=10.0.0.11\n[nodes]\n10.0.0.21\n',
    'play.yml': JSON.stringify([{ hosts: 'all', gather_facts: false, tasks }]),
  });
  const { code, stdout } = await kplay(dir, ['run', '-i', 'hosts', 'play.yml', '-c', 'local', '-e', 'host_firewall=keep'], {
    ANSIBLE_ROLES_PATH: join(import.meta.dirname, '../../playbooks/roles'),
  });
  const sources = (port: number): unknown => stdout.match(new RegExp(`(?<=from )\\S+(?= to \\S+ port ${port} )`, 'g'));
  expect(code, stdout).toBe(0);
  expect(sources(2379)).toEqual(['10.0.0.5', '10.0.0.11']);
  expect(sources(10250)).toEqual(['10.0.0.11', '10.0.0.21', '10.0.0.11', '10.0.0.21']);
});

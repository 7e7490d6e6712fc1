import { expect, test } from 'vitest';
import type { Event } from '../../../src/model/event.ts';
import { folder, kplay } from '../../cli/_kplay.ts';
import { sickCluster } from '../../cli/_sick.ts';

test('an act that a guard refuses is done only where that guard and that host are named, and the log says so', async () => {
  const dir = folder({
    hosts: `[etcds]\na\nb\nc\n[all:vars]\nansible_connection=local\netcd_client_port=${await sickCluster()}\n`,
    'site.yml': '- {hosts: a, gather_facts: false, tasks: [{guard: etcd_quorum, command: echo acted}]}\n',
  });
  const run = (...more: readonly string[]) => kplay(dir, ['run', 'site.yml', '-i', 'hosts', ...more]);
  for (const more of [[], ['--override', 'etcd_quorum@b'], ['--override', 'apiserver@a']]) {
    const refused = await run(...more);
    expect([refused.code, refused.stdout]).toEqual([2, expect.stringContaining('to proceed at your own risk: --override etcd_quorum@a')]);
  }
  const { code, stdout } = await run('--override', 'etcd_quorum@a', '--json');
  const events = stdout
    .trimEnd()
    .split('\n')
    .map((line): Event => JSON.parse(line));
  const lost = 'stopping etcd on a would leave 0 of 3 members, and quorum needs 2: b, c are down';
  expect([code, events.flatMap(event => (event.type === 'warning' ? [event.message] : []))]).toEqual([
    0,
    [`--override etcd_quorum@a: ${lost}`],
  ]);
});

test.each(['etcd_quorum', 'etcd@a', 'etcd_quorum@*', 'etcd_quorum@a,b', '@a'])(
  'an override is for one guard on one host, not %s',
  async wrong => {
    const { code, stderr } = await kplay(folder({}), ['run', 'site.yml', '--override', wrong]);
    expect([code, stderr]).toEqual([2, expect.stringContaining('It must name one guard and one host')]);
  },
);

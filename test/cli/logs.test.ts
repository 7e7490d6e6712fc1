import { once } from 'node:events';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { dockerLine, hostWith } from '../cluster/logs/_host.ts';
import { started } from './_kplay.ts';

const LOG = 'containers/1/1-json.log';
const logs = (...args: readonly string[]) => {
  const { root, PATH } = hostWith({
    hosts: '[masters]\na ansible_connection=local node_name=first\n',
    [LOG]: dockerLine(1, String.raw`old\n`) + dockerLine(2, String.raw`\u001b[2J\r\u009b\u202e\u0009é\n`),
  });
  const running = started(root, ['logs', '-i', 'hosts', '-e', `logs_docker_dir=${root} kube_dir=${root}`, ...args], { PATH });
  onTestFinished(() => void running.child.kill());
  return { root, ...running };
};

test('without a cluster it says so and asks the hosts; no control character is printed', async () => {
  expect(await logs('etcd', '--since', '2020-05-01T03:00:02Z').ran).toEqual({
    code: 0,
    stdout: '2020-05-01T03:00:02.000Z first etcd \\u001b[2J\\u000d\\u009b\\u202e\té\n',
    stderr: expect.stringMatching(/the Kubernetes API is unreachable.*SSH/s),
  });
});

test('--follow prints what comes, until Ctrl-C', async () => {
  const { root, child, ran } = logs('etcd', '--from-hosts', '--follow', '--tail', '1', '--json');
  await once(child.stdout!, 'data');
  appendFileSync(join(root, LOG), `${JSON.stringify({ log: 'new\n', stream: 'stdout', time: new Date() })}\n`);
  await once(child.stdout!, 'data');
  child.kill('SIGINT');
  const { code, stdout, stderr } = await ran;
  expect([code, stdout.match(/(?<="message":").*(?=")/g)]).toEqual([130, [String.raw`\u001b[2J\r\u009b\u202e\té`, 'new']]);
  expect(stderr).not.toContain('ERROR');
});

test.for([
  [['etcd', '--since', 'yesterday'], 2, 'such as 10m'],
  [['two words'], 5, '--grep'],
  [['etcd', '--limit', 'nobody'], 1, 'no hosts'],
] as const)('%j is refused', async ([args, code, why]) => {
  expect(await logs(...args).ran).toEqual({ code, stdout: '', stderr: expect.stringContaining(why) });
});

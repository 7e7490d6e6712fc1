import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { folder, kplay } from '../cli/_kplay.ts';
import { serve } from '../hosts/http/_server.ts';

const HOME = join(import.meta.dirname, '../..');

/** The question to these components, which are asked in its own words. */
const question = async (asked: Readonly<Record<string, string>>, { patience = 0, proves = false } = {}): Promise<string> => {
  const vars = JSON.stringify({ component_probes: asked, component_probe_timeout: patience, component_wait_for_all: proves });
  const template = join(HOME, 'playbooks/roles/component/templates/probe.sh.j2');
  const { stdout } = await kplay(folder({}), ['render', template, '-i', join(HOME, 'inventories/lab-cluster'), '--host', 'h1', '-e', vars]);
  return stdout;
};
/** What a question prints on this machine. */
const answerTo = async (script: string): Promise<readonly string[]> =>
  (await promisify(execFile)('sh', ['-c', script])).stdout.split('\n').toSorted();
const ask = async (...what: Parameters<typeof question>): Promise<readonly string[]> => answerTo(await question(...what));
/** A program of this name that runs. */
const run = (name: string): ChildProcess => {
  const program = join(folder({}), name);
  copyFileSync('/bin/sleep', program);
  const child = spawn(program, ['60'], { stdio: 'ignore' });
  onTestFinished(() => void child.kill('SIGKILL'));
  return child;
};

test('who works is not named; who does not is, with whether it is there at all', async () => {
  run('kplay-there');
  run('kplay-otherd');
  expect(await ask({ well: 'true', 'kplay-there': 'false', 'kplay-other': 'false', gone: 'false' })).toEqual([
    'lacks gone',
    'starts kplay-other',
    'starts kplay-there',
  ]);
});

test('a URL proves it by 200', async () => {
  const server = await serve((request, response) => void response.writeHead(request.url === '/well' ? 200 : 503).end(), true);
  onTestFinished(async () => void (await server.stop()));
  const at = `answers https://127.0.0.1:${server.port}`;
  expect(await ask({ well: `${at}/well`, ill: `${at}/ill`, nobody: 'answers http://127.0.0.1:1/' })).toEqual(['lacks ill', 'lacks nobody']);
});

test('one that starts gets time, one that is frozen has had it', async () => {
  const asked = { 'kplay-slow': 'runs kplay-slow' };
  // Written first: on a busy machine that takes longer than a process counts as just born.
  const atOnce = await question(asked);
  const child = run('kplay-slow');
  expect(await answerTo(atOnce), 'born a moment ago').toEqual(['starts kplay-slow']);
  expect(await ask(asked, { patience: 10 })).toEqual(['']);
  child.kill('SIGSTOP');
  expect(await ask(asked, { patience: 1 })).toEqual(['starts kplay-slow']);
});

test('nobody waits for what is not there, unless it was started', async () => {
  const begun = performance.now();
  expect(await ask({ gone: 'false' }, { patience: 60 })).toEqual(['lacks gone']);
  expect(performance.now() - begun).toBeLessThan(30_000);
  const place = folder({});
  const comes = `[ -e ${place}/2 ] || { [ ! -e ${place}/1 ] || touch ${place}/2; touch ${place}/1; false; }`;
  expect(await ask({ late: comes }, { patience: 60, proves: true })).toEqual(['']);
});

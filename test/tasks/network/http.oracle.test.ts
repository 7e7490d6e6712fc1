import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { isE2e } from '../../setup/e2e.ts';
import { canCompare, disagreementsIn, runWithAnsible, runWithKplay } from '../_scenario.ts';
import { httpScenarios } from './_http-scenarios.ts';

const directory = mkdtempSync(join(tmpdir(), 'kplay-http-'));
const CERTIFICATE = 'req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256 -subj /CN=test -addext subjectAltName=IP:127.0.0.1';
execFileSync('openssl', [...CERTIFICATE.split(' '), '-keyout', 'key.pem', '-out', 'cert.pem'], { cwd: directory, stdio: 'pipe' });
const server = spawn(process.execPath, [join(import.meta.dirname, '_httpbin.cjs'), directory], { stdio: ['ignore', 'pipe', 'inherit'] });
afterAll(() => void server.kill());
const [plain, secure] = String(await once(server.stdout, 'data')).match(/\d+/g) ?? [];

const scenarios = httpScenarios({ http: `http://127.0.0.1:${plain}`, https: `https://127.0.0.1:${secure}`, directory });

describe.runIf(canCompare)('uri and get_url', () => {
  test.for(scenarios.filter(({ isSlow }) => isE2e || isSlow !== true))('give the results of Ansible: $name', async scenario => {
    const theirs = await runWithAnsible(scenario);
    expect.soft(disagreementsIn(scenario, await runWithKplay(scenario), theirs), 'with curl').toEqual([]);
    if (isE2e && scenario.name !== 'curl only')
      expect.soft(disagreementsIn(scenario, await runWithKplay(scenario, ['curl']), theirs), 'with wget').toEqual([]);
  });
});

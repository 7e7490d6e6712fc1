import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { DEFAULT_VERSIONS } from '../../../src/cluster/artifacts/table.ts';
import { goPrograms } from '../../../src/lab/images/go.ts';
import { labFromEnv } from '../../../src/lab/lab.ts';
import { kubernetesProgram, pathOf } from '../../../src/lab/mirror/programs.ts';
import { LAB, lab, NETWORK, on } from '../_cluster.ts';
import { addressOf, init, MINUTES, mirror, succeeds } from '../_servers.ts';
import { pushStandIns } from './_images.ts';
import { SUITE } from './_programs.ts';

const HOSTS = ['h1', 'h2', 'h3'] as const;
const REPORTS = resolve('.cache/conformance');
const KUBECONFIG = join(LAB, 'admin.conf');
const ownLab = labFromEnv({ ...process.env, KPLAY_LAB_DIR: LAB, KPLAY_LAB_NETWORK: `${NETWORK}.0/24` });

interface Spec {
  readonly LeafNodeType: string;
  readonly LeafNodeText: string;
  readonly State: string;
  readonly Failure?: { readonly Message: string };
}

/** Runs the tests with these labels. Returns those that were selected; the log and Ginkgo's report are kept in REPORTS. */
const runSuite = async (name: string, labels: string, processes: number): Promise<readonly Spec[]> => {
  const programs = await goPrograms(ownLab, SUITE, console.log);
  const kubectl = await pathOf(ownLab, kubernetesProgram('kubectl', DEFAULT_VERSIONS.kubernetes), console.log);
  mkdirSync(REPORTS, { recursive: true });
  const log = openSync(join(REPORTS, `${name}.log`), 'w');
  const runner = [`--procs=${processes}`, `--label-filter=${labels}`, '--timeout=3h', '--no-color', `--json-report=${name}.json`];
  const suite = ['--provider=skeleton', `--kubeconfig=${KUBECONFIG}`, `--kubectl-path=${kubectl}`, '--dump-logs-on-failure=false'];
  const args = [...runner, `--output-dir=${REPORTS}`, join(programs, 'e2e.test'), '--', ...suite];
  await once(spawn(join(programs, 'ginkgo'), args, { cwd: REPORTS, stdio: ['ignore', log, log] }), 'close');
  const [report] = JSON.parse(readFileSync(join(REPORTS, `${name}.json`), 'utf8')) as [{ SpecReports: Spec[] }];
  return report.SpecReports.filter(({ LeafNodeType, State }) => LeafNodeType === 'It' && State !== 'skipped' && State !== 'pending');
};

/** Kubernetes' own suite, on a cluster as `kplay init` makes it. */
describe.runIf(process.env['KPLAY_LAB'])(`Kubernetes ${DEFAULT_VERSIONS.kubernetes} is conformant`, () => {
  beforeAll(async () => {
    await lab('up', '3', '--kind', 'debian13');
    await init([...HOSTS.map(host => `root@${addressOf(host)}`), '--control-planes', '1'], await mirror());
    await pushStandIns(ownLab);
    await succeeds('site.yaml');
    writeFileSync(KUBECONFIG, await on('h1', 'cat /etc/kubernetes/admin.conf'), { mode: 0o600 });
  }, 120 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test.for([
    // With more processes, tests time out on two CPUs.
    ['parallel', 'Conformance && !Serial && !Disruptive', 6, 400],
    ['serial', 'Conformance && (Serial || Disruptive)', 1, 20],
  ] as const)('in the %s tests', { timeout: 180 * MINUTES }, async ([name, labels, processes, atLeast]) => {
    const specs = await runSuite(name, labels, processes);
    const failed = specs.filter(({ State }) => State !== 'passed');
    console.log(`${name}: ${specs.length - failed.length} of ${specs.length} passed`);
    expect(failed.map(({ LeafNodeText, Failure }) => `${LeafNodeText}: ${Failure?.Message.slice(0, 300)}`)).toEqual([]);
    expect(specs.length).toBeGreaterThan(atLeast);
  });
});

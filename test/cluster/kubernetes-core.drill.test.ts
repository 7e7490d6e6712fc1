import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { expectAgreement } from '../oracle/_agree.ts';
import { ansible, kplay, type Player } from '../oracle/_play.ts';
import { FOLDER, type Theme } from '../oracle/_themes.ts';
import { type Heard, toldBy } from '../oracle/_told.ts';
import { LAB, lab, on } from './_cluster.ts';
import { addressOf, init, kubectl, MINUTES, mirror, succeeds } from './_servers.ts';

const LONG = { timeout: 20 * MINUTES };
const ADMIN_CONF = '/etc/kubernetes/admin.conf';
/** To keep the cluster after the test, and to use it again in the next run. */
const KEEPS_CLUSTER = process.env['KPLAY_KEEP_CLUSTER'] === '1';

const theme = (name: string): Theme => ({
  name: relative(FOLDER, join(import.meta.dirname, 'kubernetes-core', name)),
  on: 'lab',
  runs: [[]],
  env: {},
  before: '',
  differs: [],
});

/** What the API server, Helm and the modules generate: IDs, times, versions of objects, temporary files. */
const GENERATED = [
  /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g,
  /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?/g,
  /\w{3}, \d\d \w{3} \d{4} [\d:]{8} GMT/g,
  /(?<=LAST DEPLOYED: )[\w :]+/g,
  /(?<=\/tmp)\w{8}\b/g,
  /(?<="resourceVersion":")\d+/g,
];
const withoutGenerated = (heard: Heard): Heard => {
  const text = GENERATED.reduce((all, pattern) => all.replaceAll(pattern, '…'), JSON.stringify(heard));
  return JSON.parse(text.replaceAll(/"duration":\d+/g, '"duration":0')) as Heard;
};

describe.runIf(process.env['KPLAY_LAB'] && process.env['KPLAY_ORACLE'])('kubernetes.core on a cluster of one host', () => {
  const directory = mkdtempSync(join(tmpdir(), 'kplay-kubernetes-core-'));
  const kubeconfig = join(directory, 'kubeconfig');
  let tools: string;
  let image: string;

  beforeAll(async () => {
    tools = execFileSync('bash', ['test/setup/kubernetes-tools.sh'], { encoding: 'utf8' }).trim();
    if (!KEEPS_CLUSTER || (await on('h1', `ls ${ADMIN_CONF}`).catch(() => '')) === '') {
      await lab('up', '1', '--kind', 'debian13');
      await init([`root@${addressOf('h1')}`], await mirror());
      await succeeds('site.yaml');
      const copy = join(LAB, 'hosts/h1/root', dirname(tools));
      mkdirSync(copy, { recursive: true });
      execFileSync('cp', ['-a', tools, copy]);
      await kubectl('create namespace compared');
    }
    await on('h1', `mkdir -p ${directory}`);
    const config = await on('h1', `cat ${ADMIN_CONF}`);
    writeFileSync(kubeconfig, config.replace('//127.0.0.1:', `//${addressOf('h1')}:`), { mode: 0o600 });
    image = await kubectl(`get -n kplay-smoke deployment web -o jsonpath='{.spec.template.spec.containers[0].image}'`);
  }, 90 * MINUTES);
  // What a failed test has left.
  beforeEach(async () => {
    await kubectl(`delete -n compared deployments,pods,secrets,configmaps --field-selector metadata.name!=kube-root-ca.crt`);
    await kubectl('uncordon h1');
  });
  afterAll(() => (KEEPS_CLUSTER ? undefined : lab('down')), 5 * MINUTES);

  const play = async (
    player: Player,
    name: string,
    place: 'controller' | 'host',
    vars: Readonly<Record<string, string>> = {},
  ): Promise<Heard> => {
    const inventory = join(directory, 'hosts');
    const login = `ansible_host=${addressOf('h1')} ansible_user=root ansible_ssh_private_key_file=${LAB}/id_ed25519`;
    const ssh = `ansible_connection=ssh ${login} ansible_ssh_common_args='-o UserKnownHostsFile=${LAB}/known_hosts'`;
    writeFileSync(inventory, `target ${place === 'host' ? ssh : 'ansible_connection=local'}\n`);
    const all = { tools, image, kubeconfig: place === 'host' ? ADMIN_CONF : kubeconfig, own_kubeconfig: kubeconfig, ...vars };
    return withoutGenerated(await player(theme(name), [], { inventory, scratch: directory, home: join(directory, 'home'), vars: all }));
  };
  const withClient = (): Readonly<Record<string, string>> => ({ ansible_python_interpreter: `${tools}/bin/python` });

  test.for([
    ['objects', 'controller'],
    ['objects', 'host'],
    ['workloads', 'controller'],
    ['helm', 'controller'],
    ['helm', 'host'],
  ] as const)('%s on the %s', LONG, async ([name, place]) => {
    const theirs = await play(ansible, name, place, withClient());
    expect(theirs.exitCode, JSON.stringify(theirs.steps.at(-2)) + theirs.said).toBe(0);
    const ours = await play(kplay, name, place, withClient());
    expectAgreement(theme(name), [[ours, {}]], [[theirs, {}]], expect);
    expect(ours.said).not.toContain('runs instead');
  });

  test('short names are the built-in modules, with the same statuses', LONG, async () => {
    const theirs = toldBy(await play(ansible, 'short-names', 'controller', withClient()));
    const ours = toldBy(await play(kplay, 'short-names', 'controller'));
    const printed = ({ results }: typeof ours): unknown => results.find(({ action }) => action === 'debug')?.fields['msg'];
    expect([ours.exitCode, ours.lines, printed(ours)]).toEqual([0, theirs.lines, printed(theirs)]);
    expect([theirs, ours].map(({ results }) => results[0]?.fields['method'])).toEqual(['create', 'apply']);
  });

  test.for([
    ['the host has no Python', () => ({})],
    ['it found no kubeconfig', withClient],
    ['src is not on the host', () => ({ ...withClient(), given: ADMIN_CONF })],
  ] as const)('the built-in module stands in if %s', LONG, async ([reason, vars]) => {
    const { exitCode, said, steps } = await play(kplay, 'fallback', 'host', vars());
    expect(exitCode, JSON.stringify(steps.at(-2))).toBe(0);
    expect(said).toContain(`kplay's own k8s runs instead of Ansible's, because ${reason}`);
  });
});

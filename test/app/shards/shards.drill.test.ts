import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { encrypt } from '../../../src/ansible/vault/vault.ts';
import { everywhere, kplayWith, kubectl, LAB, lab, NETWORK, on, told } from '../../cluster/_cluster.ts';

const MINUTES = 60_000;
/** h1 is the cluster that has the pods. */
const FLEET = ['h2', 'h3', 'h4', 'h5'] as const;
const project = mkdtempSync(join(tmpdir(), 'kplay-shards-'));
const kubeconfig = join(mkdtempSync(join(tmpdir(), 'kplay-shards-')), 'config');
let image: string;

const SITE = `- hosts: all
  handlers:
    - { name: count, shell: echo . >>/srv/handled }
  tasks:
    - { name: draw, command: cat /proc/sys/kernel/random/uuid, run_once: true, register: drawn, check_mode: false, changed_when: false }
    - name: write
      template: { src: conf.j2, dest: /srv/conf }
      notify: count
    - { name: sign, template: { src: about.j2, dest: /srv/about } }
    - { name: keep, copy: { content: '{{ drawn.stdout }}', dest: /srv/drawn, force: false } }
    - { name: tell, debug: { msg: 'it is {{ password }}' } }
`;
const SLOW = `- hosts: all
  gather_facts: false
  tasks:
    - shell: rm -f /srv/late; exec sleep {{ seconds }}
    - copy: { content: x, dest: /srv/late }
`;

interface Ran {
  readonly code: number | null;
  readonly said: string;
}
const start = (...args: readonly string[]): { readonly child: ChildProcess; readonly ran: Promise<Ran> } => {
  const keys = ['id_ed25519', 'known_hosts'].flatMap(name => ['--shard-with', join(LAB, name)]);
  const sharding = args.includes('--shards') ? ['--shard-image', image, '--shard-kubeconfig', kubeconfig, ...keys] : [];
  const env = { ...process.env, GREETING: 'hello', ANSIBLE_VAULT_PASSWORD_FILE: `${kubeconfig}.vault` };
  const child = spawn(resolve('bin/kplay'), ['run', '-i', 'hosts', ...sharding, ...args], {
    cwd: project,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let said = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text: string) => (said += text));
  return { child, ran: new Promise(done => child.on('close', code => done({ code, said }))) };
};
const kplay = (...args: readonly string[]): Promise<Ran> => start(...args).ran;
const soon = (check: () => Promise<void>): Promise<void> => vi.waitFor(check, { timeout: 3 * MINUTES, interval: 1000 });
const sleeping = (count: string): Promise<void> =>
  soon(async () => expect(await everywhere(FLEET, 'pgrep -c -x sleep || :')).toEqual(FLEET.map(() => count)));
const nothingLate = async (): Promise<void> => expect((await everywhere(FLEET, 'ls /srv')).join()).not.toContain('late');
const noJobs = (): Promise<void> =>
  soon(async () => expect(await kubectl('get jobs,pods -l app.kubernetes.io/name=kplay -o name')).toBe(''));

describe.runIf(process.env['KPLAY_LAB'])('a run in the pods of a cluster', () => {
  beforeAll(async () => {
    await lab('up', '1', '--docker');
    await lab('up', String(FLEET.length), '--from', '2');
    await lab('images', 'kubernetes');
    image = /^\S+\/root\/node:\S+$/m.exec(await lab('images', 'node'))![0];
    const overrides = ['--override', 'etcd_quorum@h1', '--override', 'apiserver@h1'];
    expect(told(await kplayWith(text => text.replaceAll(/^h[2-6].*\n/gm, ''), 'site.yaml', ...overrides))).toBe('');
    writeFileSync(kubeconfig, await kubectl('config view --flatten'), { mode: 0o600 });
    writeFileSync(`${kubeconfig}.vault`, 'hush-vault', { mode: 0o600 });
    const secret = encrypt(Buffer.from('hush-password'), { label: 'default', password: Buffer.from('hush-vault') });
    const files = {
      hosts: `${FLEET.map(host => `${host} ansible_host=${NETWORK}.1${host[1]}`).join('\n')}
[all:vars]
ansible_ssh_private_key_file=${LAB}/id_ed25519
ansible_ssh_common_args=-o UserKnownHostsFile=${LAB}/known_hosts
`,
      'site.yml': SITE,
      'slow.yml': SLOW,
      'vars.yml': `password: !vault |\n${secret.replaceAll(/^/gm, '  ')}`,
      'conf.j2': "{{ lookup('env', 'GREETING') }} {{ ansible_hostname }} of {{ ansible_play_hosts | join(',') }}: {{ password }}\n",
      'about.j2': '{{ template_host }} {{ template_uid }} {{ template_mtime.strftime("%c") }} {{ template_fullpath }}',
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text);
  }, 60 * MINUTES);
  afterAll(() => lab('down'), 5 * MINUTES);

  test('does what one process does, tells it alike, and leaves nothing in the cluster', { timeout: 10 * MINUTES }, async () => {
    const site = ['site.yml', '-e', '@vars.yml'];
    const began = performance.now();
    const sharded = await kplay(...site, '--shards', '3', '--report', `${kubeconfig}.html`);
    console.log(`three shards, with the pull of their image: ${((performance.now() - began) / 1000).toFixed(1)} s\n${sharded.said}`);
    expect(sharded).toMatchObject({ code: 0 });
    expect(await everywhere(FLEET, 'cat /srv/conf /srv/handled')).toEqual(
      FLEET.map(host => `hello ${host} of h2,h3,h4,h5: hush-password\n.`),
    );
    expect(new Set(await everywhere(FLEET, 'cat /srv/drawn')).size).toBe(1);
    expect(readFileSync(`${kubeconfig}.html`, 'utf8')).not.toContain('hush');
    expect(await kplay(...site, '--shards', '2')).toEqual(await kplay(...site));
    await everywhere(FLEET, 'rm /srv/*');
    expect(await kplay(...site)).toEqual(sharded);
    await noJobs();
  });

  test('no secret is in the API or on a disk of the node; Ctrl-C ends what runs on hosts', { timeout: 10 * MINUTES }, async () => {
    const { child, ran } = start('slow.yml', '--shards', '2', '-e', 'seconds=1000 token=hush-token');
    await sleeping('1');
    expect(await kubectl('get jobs,pods,secrets,configmaps -o json')).not.toMatch(/hush|PRIVATE KEY/);
    expect(
      await on('h1', 'grep -r -l -e hush- -e "OPENSSH PRIVATE" /var/log/pods /var/etcd || :; find /var/lib/kubelet -xdev -name id_ed25519'),
    ).toBe('');
    child.kill('SIGINT');
    expect(await ran).toMatchObject({ code: 130, said: expect.stringContaining('PLAY RECAP') });
    await sleeping('0');
    await nothingLate();
    await noJobs();
  });

  test('a guard refuses in a shard what it refuses anywhere', { timeout: 10 * MINUTES }, async () => {
    writeFileSync(join(project, 'members'), `[etcds]\nh1 ansible_host=${NETWORK}.11\n`);
    writeFileSync(
      join(project, 'stop.yml'),
      '- hosts: all\n  tasks:\n    - { command: docker stop etcd, when: "\'etcds\' in group_names" }\n',
    );
    const ran = await kplay('stop.yml', '-i', 'members', '--shards', '2');
    expect(ran).toMatchObject({ code: 2, said: expect.stringContaining('--override etcd_quorum@h1') });
    await noJobs();
  });

  test('a controller that is killed takes its shards along', { timeout: 10 * MINUTES }, async () => {
    const { child } = start('slow.yml', '--shards', '2', '-e', 'seconds=1000');
    await sleeping('1');
    child.kill('SIGKILL');
    await sleeping('0');
    await soon(async () => expect(await kubectl('get jobs -o jsonpath={.items[*].status.succeeded}')).toBe('2'));
    await nothingLate();
    await kubectl('delete jobs --all');
    await noJobs();
  });

  test('a pod that is killed is not replaced, and no host goes on', { timeout: 10 * MINUTES }, async () => {
    const { ran } = start('slow.yml', '--shards', '2', '-e', 'seconds=20');
    await sleeping('1');
    await on('h1', 'kill -KILL $(pgrep -f "main.js __shar[d]" | head -n 1)');
    expect(await ran).toMatchObject({
      code: 1,
      said: expect.stringMatching(/PLAY RECAP[^]*shard \d was lost[^]*missing from the recap: h\d, h\d\n/),
    });
    await nothingLate();
    expect((await kubectl('get pods -l app.kubernetes.io/name=kplay -o name')).split('\n')).toHaveLength(2);
    await kubectl('delete jobs --all');
    await noJobs();
  });

  test.for<[string, () => string, RegExp]>([
    ['--shard-image', () => `${image}.none`, /did not start with the image[^]*ImagePull/],
    ['--shard-image', () => image.replace(/node:.*/, 'web:1'), /did not start with the image/],
    ['--shard-namespace', () => 'none', /namespaces "none" not found/],
  ])('a wrong %s is told, and no Job stays', { timeout: 10 * MINUTES }, async ([option, value, why]) => {
    expect(await kplay('slow.yml', '--shards', '2', '-e', 'seconds=0', option, value())).toMatchObject({
      code: 1,
      said: expect.stringMatching(why),
    });
    await noJobs();
  });
});

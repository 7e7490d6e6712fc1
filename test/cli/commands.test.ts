import { describe, expect, test } from 'vitest';
import { type Ran, folder, kplay } from './_kplay.ts';

const FILES = {
  hosts: '[web]\na\nb\n[db]\nc\n[all:vars]\nansible_connection=local\nport=80\n',
  'group_vars/web.yml': 'url: "http://{{ inventory_hostname }}:{{ port }}"\n',
  'others.j2': '{{ hostvars["a"].url }} {{ given }}\n',
  't.j2': '{% for host in groups["web"] %}{{ host }} {% endfor %}{{ url }}\n',
};
const ask = (...args: readonly string[]): Promise<Ran> => kplay(folder(FILES), [args[0] ?? '', '-i', 'hosts', ...args.slice(1)]);

describe('exec', () => {
  test('-m ping answers for every host of the pattern', async () => {
    const { code, stdout } = await ask('exec', 'web', '-m', 'ping');
    const pong = '{\n    "changed": false,\n    "ping": "pong"\n}\n';
    expect([code, stdout]).toEqual([0, `a | SUCCESS => ${pong}b | SUCCESS => ${pong}`]);
  });
  test('-m shell -a runs a line of shell; without -m words are a command', async () => {
    expect(await ask('exec', 'c', '-m', 'shell', '-a', 'echo $((1+1)); exit 3')).toMatchObject({
      code: 2,
      stdout: expect.stringMatching(/^c \| FAILED \| rc=3 >>\n2\n/),
    });
    expect(await ask('exec', 'c', '-a', 'echo {{ port }}')).toMatchObject({ code: 0, stdout: 'c | CHANGED | rc=0 >>\n80\n' });
  });
  test('its arguments may be JSON, and its answers lines', async () => {
    const ran = await ask('exec', 'web', '-o', '-m', 'command', '-a', '{"argv": ["printf", "a b\\\\nc"]}');
    expect(ran).toMatchObject({ code: 0, stdout: 'a | CHANGED | rc=0 | (stdout) a b\\nc\nb | CHANGED | rc=0 | (stdout) a b\\nc\n' });
    expect((await ask('exec', 'c', '--one-line', '-a', 'false')).stdout).toMatch(
      /^c \| FAILED! => \{"changed": true,"cmd".*"rc": 1,.*\}\n$/,
    );
  });
  test('--list-hosts lists them, within a limit', async () => {
    expect(await ask('exec', 'all', '--list-hosts', '-l', 'web')).toEqual({ code: 0, stdout: '  hosts (2):\n    a\n    b\n', stderr: '' });
    const { stderr } = await ask('exec', 'nobody', '--list-hosts');
    expect(stderr).toMatch(/ignoring: nobody\n\[WARNING\]: No hosts matched, nothing to do\n/);
  });
  test('it may take so long, and run apart from the connection', async () => {
    expect(await ask('exec', 'c', '--task-timeout', '1', '-a', 'sleep 9')).toMatchObject({
      code: 2,
      stdout: expect.stringContaining('expected time frame (1)'),
    });
    expect(await ask('exec', 'c', '-B', '90', '-P', '1', '-a', 'echo done')).toMatchObject({
      code: 0,
      stdout: 'c | CHANGED | rc=0 >>\ndone\n',
    });
  });
  test('an option of Ansible that kplay has not is refused, and says what there is', async () => {
    expect(await ask('exec', 'c', '--tree', 'x', '-m', 'ping')).toMatchObject({
      code: 5,
      stdout: '',
      stderr: 'ERROR! --tree is not supported\n  hint: use --json for machine-readable results\n',
    });
  });
  test('a command without words is wrong usage', async () => {
    expect(await ask('exec', 'c')).toMatchObject({ code: 5, stderr: 'ERROR! No argument passed to command module\n' });
  });
  test('an unknown module is refused with the nearest one', async () => {
    expect(await ask('exec', 'all', '-m', 'pign')).toMatchObject({ code: 4, stdout: '', stderr: expect.stringContaining('"ping"') });
  });
});

test('facts prints what a host says of itself, as JSON', async () => {
  const { code, stdout } = await ask('facts', 'a');
  expect(code).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({
    ansible_hostname: expect.any(String),
    ansible_distribution: expect.any(String),
    ansible_architecture: expect.any(String),
    ansible_memtotal_mb: expect.any(Number),
    ansible_lo: { ipv4: { address: '127.0.0.1' } },
  });
});

test('render prints a template with the variables of a host', async () => {
  expect(await ask('render', 't.j2', '--host', 'b')).toEqual({ code: 0, stdout: 'a b http://b:80\n', stderr: '' });
  expect(await ask('render', 't.j2', '--host', 'c')).toMatchObject({
    code: 1,
    stdout: '',
    stderr: expect.stringContaining("'url' is undefined"),
  });
  expect(await ask('render', 't.j2', '--host', 'x')).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('host x is not in the inventory'),
  });
});

test('render sees other hosts, and host variables through extra ones', async () => {
  const ran = await ask('render', 'others.j2', '--host', 'c', '-e', 'given="{{ inventory_hostname }} {{ port }}"');
  expect(ran).toEqual({ code: 0, stdout: 'http://a:80 c 80\n', stderr: '' });
});

describe('inventory', () => {
  test('--list, within a limit', async () => {
    const { stdout } = await ask('inventory', '--list', '-l', 'db');
    expect(JSON.parse(stdout)).toMatchObject({ _meta: { hostvars: { c: { port: 80 } } }, db: { hosts: ['c'] } });
  });
  test('--graph', async () => {
    expect((await ask('inventory', '--graph')).stdout).toBe(
      '@all:\n  |--@ungrouped:\n  |--@web:\n  |  |--a\n  |  |--b\n  |--@db:\n  |  |--c\n',
    );
  });
  test('--toml', async () => {
    expect((await ask('inventory', '--list', '--toml', '--limit', 'c')).stdout).toMatch(
      /^\[db\.hosts\.c\]\nansible_connection = "local"\nport = 80\n/,
    );
    expect(await ask('inventory', '--list', '--toml', '--limit', '!all')).toEqual({ code: 1, stdout: '', stderr: '' });
  });
  test('a localhost that no source has is told no Python', async () => {
    expect((await ask('inventory', '--host', 'localhost')).stdout).not.toContain('python');
  });
  test('a date stays a date', async () => {
    const dir = folder({ 'hosts.yml': 'all: { hosts: { a: { since: 2024-01-01 } } }\n' });
    expect((await kplay(dir, ['inventory', '-i', 'hosts.yml', '--list', '--yaml'])).stdout).toContain('since: 2024-01-01\n');
  });
  test('compose may look things up', async () => {
    const made = "plugin: constructed\ncompose: { told: \"lookup('env', 'TOLD')\" }\n";
    const dir = folder({ 'i/1-hosts': 'a\n', 'i/2-made.yml': made });
    expect(JSON.parse((await kplay(dir, ['inventory', '-i', 'i', '--host', 'a'], { TOLD: 'x' })).stdout)).toEqual({ told: 'x' });
  });
  test('--host', async () => {
    expect(JSON.parse((await ask('inventory', '--host', 'a')).stdout)).toEqual({
      ansible_connection: 'local',
      port: 80,
      url: 'http://{{ inventory_hostname }}:{{ port }}',
    });
  });
});

test('roles are found where ansible-galaxy puts them', async () => {
  const dir = folder({
    'home/.ansible/roles/mine/tasks/main.yml': '- debug: {msg: a role}\n',
    'home/.ansible/collections/ansible_collections/acme/tools/roles/theirs/tasks/main.yml': "- debug: {msg: a collection's}\n",
    'site.yml': '- hosts: localhost\n  gather_facts: false\n  roles: [mine, acme.tools.theirs]\n',
  });
  const { code, stdout } = await kplay(dir, ['run', 'site.yml'], { HOME: `${dir}/home` });
  expect(code).toBe(0);
  expect(stdout).toMatch(/"a role"[^]*"a collection's"/);
});

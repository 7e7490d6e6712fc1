import { execFileSync, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { hostOf, keyOf, knownHostsOf, labFromEnv } from '../../src/lab/lab.ts';
import { withSection } from '../page.ts';
import { serveArchive } from './archive.ts';
import { cell, compare, type Compared, type Trial } from './compare.ts';
import { ROLES, SOURCES } from './roles.ts';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    /** The base URL or directory of the `OWNER/NAME` repositories. */
    from: { type: 'string', default: 'https://github.com' },
    /** Run one tool, and compare with the other tool's previous results. */
    only: { type: 'string' },
    /** Update the table in docs/reference/ansible-differences.md. */
    write: { type: 'boolean', default: false },
  },
});
const ARCHIVE_PORT = 10502;
const home = join(import.meta.dirname, '../..');
const kplay = join(home, 'bin/kplay');
const lab = labFromEnv();
const pins = createHash('sha256').update(readFileSync(join(home, 'test/setup/oracle.txt'))).digest('hex').slice(0, 12); // prettier-ignore
const oracle = process.env['KPLAY_ORACLE'] ?? join(lab.cacheDir, `oracle-${pins}/bin`);
const cache = join(lab.cacheDir, 'roles');
const logs = join(import.meta.dirname, 'logs');
const env = {
  ...process.env,
  PATH: `${oracle}:${process.env['PATH']}`,
  ANSIBLE_ROLES_PATH: join(cache, 'roles'),
  // debops keeps its collection in a directory of the repository.
  ANSIBLE_COLLECTIONS_PATH: [join(cache, 'collections'), join(cache, 'debops/ansible/collections')].join(':'),
  ANSIBLE_NOCOLOR: '1',
  ANSIBLE_PIPELINING: '1',
};

const output = (file: string, ...args: readonly string[]): string =>
  execFileSync(file, args, { encoding: 'utf8', env, maxBuffer: 2 ** 28, stdio: ['ignore', 'pipe', 'inherit'] });

const fetchSource = (into: string, source: string): void => {
  const directory = join(cache, into);
  const [repository, commit = ''] = source.split('@');
  if (existsSync(directory) && output('git', '-C', directory, 'rev-parse', 'HEAD').trim() === commit) return;
  rmSync(directory, { recursive: true, force: true });
  output('git', 'init', '--quiet', directory);
  output('git', '-C', directory, 'fetch', '--quiet', '--depth', '1', `${flags.from}/${repository}`, commit);
  output('git', '-C', directory, 'checkout', '--quiet', 'FETCH_HEAD');
};

const TOOLS = { ansible: ['ansible-playbook'], kplay: [kplay, 'run'] } as const;
type Tool = keyof typeof TOOLS;

const LIMIT_MS = 20 * 60_000;
/** Writes the output to a log. Asynchronous, because this process serves the packages meanwhile. */
const run = ([file, ...args]: readonly string[], log: string): Promise<void> =>
  new Promise((resolve, reject) => {
    const to = openSync(log, 'w');
    const child = spawn(file!, args, { env, cwd: cache, stdio: ['ignore', to, to], timeout: LIMIT_MS });
    child.on('error', reject);
    child.on('close', () => (closeSync(to), resolve()));
  });

/** Each tool gets its own host, and both hosts have the same name. */
const NAME = 'h1';
const hosts = { ansible: hostOf(lab, 1), kplay: hostOf(lab, 2) };

const runRole = async (role: string, tool: Tool, directory: string): Promise<void> => {
  const { name, address, dir, number } = hosts[tool];
  if (existsSync(dir)) output(kplay, 'lab', 'down', name);
  output(kplay, 'lab', 'up', '1', '--from', String(number));
  const prepare = `hostname ${NAME}; echo ${NAME} >/etc/hostname; printf '127.0.0.1 localhost\\n::1 localhost\\n${address} ${NAME}\\n' >/etc/hosts
    echo 'deb http://${lab.gateway}:${ARCHIVE_PORT}/ bookworm main' >/etc/apt/sources.list; apt-get --quiet update`;
  await run([kplay, 'lab', 'ssh', name, prepare], join(directory, `${tool}.prepared`));
  const playbook = join(directory, 'play.json');
  writeFileSync(playbook, JSON.stringify([{ hosts: NAME, become: true, vars: ROLES[role], roles: [role] }]));
  const inventory = join(directory, `${tool}.inventory`);
  const login = `ansible_user=root ansible_ssh_private_key_file=${keyOf(lab)} ansible_ssh_common_args='-o UserKnownHostsFile=${knownHostsOf(lab)}'`;
  writeFileSync(inventory, `${NAME} ansible_host=${address} ${login} ansible_python_interpreter=/usr/bin/python3\n`);
  for (const time of ['first', 'second']) await run([...TOOLS[tool], '-i', inventory, playbook], join(directory, `${tool}.${time}`));
  await run([kplay, 'lab', 'ssh', name, readFileSync(join(import.meta.dirname, 'state.sh'), 'utf8')], join(directory, `${tool}.state`));
  const copies = join(directory, `${tool}.files`);
  rmSync(copies, { recursive: true, force: true });
  for (const part of ['etc', 'var/spool/cron']) {
    const written = join(dir, 'upper', part);
    mkdirSync(dirname(join(copies, part)), { recursive: true });
    if (existsSync(written)) output('cp', '-a', written, join(copies, part));
  }
};

/** Files that differ between any two hosts: addresses, random keys, databases with timestamps, and backups of the account files. */
const HOST_SPECIFIC =
  /^\/etc\/(?:hosts|kplay-lab\/boot|sasldb2|bind\/rndc\.key|ssl\/.*snakeoil.*|.*\.db|g?shadow-|group-|passwd-)$|^\/(?:root|home\/(?:ops|nopass))\/\.ssh\/authorized_keys$/;
/** Timestamps, including the one in crontab's header. */
const TIME = /\d{4}-\d\d-\d\d[T ][\d:.]+|\(\S+ installed on [^)]+\)/g;
/** Whether a file differs only in timestamps. */
const isEquivalent = (directory: string, path: string): boolean => {
  if (HOST_SPECIFIC.test(path)) return true;
  const [ansible, kplay] = (['ansible', 'kplay'] as const).map(tool => {
    const file = join(directory, `${tool}.files`, path);
    return existsSync(file) ? readFileSync(file, 'latin1').replaceAll(TIME, 'TIME') : undefined;
  });
  return ansible !== undefined && ansible === kplay;
};
const trialOf = (directory: string, tool: Tool): Trial => {
  const read = (what: string): string => readFileSync(join(directory, `${tool}.${what}`), 'utf8');
  return { first: read('first'), second: read('second'), state: read('state') };
};
const nameOf = (directory: string): string => directory.replace(/^(?:roles|collections\/ansible_collections)\//, '').replace('/', '.');
const linkTo = (role: string): string => {
  const into = Object.keys(SOURCES).find(each => `${role}.`.startsWith(`${nameOf(each)}.`))!;
  const [repository, commit = ''] = SOURCES[into]!.split('@');
  return `[${role}](https://github.com/${repository}/tree/${commit})`;
};
const row = (role: string, { ran, changed, failed, changedAgain, differences }: Compared): string => {
  const { statuses, files, packages, units } = differences;
  const cells = [
    linkTo(role),
    ran,
    failed > 0 ? `${changed}, then failed` : changed,
    changedAgain.join(' / '),
    ...[statuses, files, packages, units].map(cell),
  ];
  return `| ${cells.join(' | ')} |`;
};

const roles = positionals.length > 0 ? positionals : Object.keys(ROLES);
const tools = (Object.keys(TOOLS) as Tool[]).filter(tool => (flags.only ?? tool) === tool);
for (const [into, source] of Object.entries(SOURCES)) fetchSource(into, source);
const lines = [
  '| role | tasks | changed | changed in second run, Ansible / kplay | statuses | files | packages | units |',
  '| --- | ---: | ---: | ---: | --- | --- | --- | --- |',
];
if (tools.length > 0) output(kplay, 'lab', 'up', '1');
const archive = tools.length > 0 ? await serveArchive(lab.gateway, ARCHIVE_PORT, join(cache, 'archive')) : undefined;
try {
  for (const role of roles) {
    const directory = join(logs, role);
    mkdirSync(directory, { recursive: true });
    await Promise.all(tools.map(tool => runRole(role, tool, directory)));
    const compared = compare(trialOf(directory, 'ansible'), trialOf(directory, 'kplay'), path => isEquivalent(directory, path));
    const differences = Object.values(compared.differences).flat();
    writeFileSync(join(directory, 'differences'), differences.map(line => `${line}\n`).join(''));
    if (differences.length > 0) process.exitCode = 1;
    lines.push(row(role, compared));
    process.stderr.write(`${lines.at(-1)}\n`);
  }
} finally {
  archive?.close();
  if (tools.length > 0) output(kplay, 'lab', 'down');
}
const text = lines.join('\n');
process.stdout.write(`${text}\n`);
const page = join(home, 'docs/reference/ansible-differences.md');
if (flags.write) writeFileSync(page, withSection(readFileSync(page, 'utf8'), 'roles', text));

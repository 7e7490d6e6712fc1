import { execFileSync, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { hostOf, keyOf, knownHostsOf, labFromEnv } from '../../src/lab/lab.ts';
import { withPart } from '../page.ts';
import { serveArchive } from './archive.ts';
import { cell, compare, type Compared, type Trial } from './compare.ts';
import { ROLES, SOURCES } from './roles.ts';

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    /** Where the repositories are: `OWNER/NAME` below it. */
    from: { type: 'string', default: 'https://github.com' },
    /** One tool, beside what the other one has left the last time. */
    only: { type: 'string' },
    /** Into docs/reference/ansible-differences.md. */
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
  // debops keeps its collection in a folder of the repository.
  ANSIBLE_COLLECTIONS_PATH: [join(cache, 'collections'), join(cache, 'debops/ansible/collections')].join(':'),
  ANSIBLE_NOCOLOR: '1',
  ANSIBLE_PIPELINING: '1',
};

const output = (file: string, ...args: readonly string[]): string =>
  execFileSync(file, args, { encoding: 'utf8', env, maxBuffer: 2 ** 28, stdio: ['ignore', 'pipe', 'inherit'] });

const fetchSource = (into: string, source: string): void => {
  const folder = join(cache, into);
  const [repository, commit = ''] = source.split('@');
  if (existsSync(folder) && output('git', '-C', folder, 'rev-parse', 'HEAD').trim() === commit) return;
  rmSync(folder, { recursive: true, force: true });
  output('git', 'init', '--quiet', folder);
  output('git', '-C', folder, 'fetch', '--quiet', '--depth', '1', `${flags.from}/${repository}`, commit);
  output('git', '-C', folder, 'checkout', '--quiet', 'FETCH_HEAD');
};

const TOOLS = { ansible: ['ansible-playbook'], kplay: [kplay, 'run'] } as const;
type Tool = keyof typeof TOOLS;

const LIMIT_MS = 20 * 60_000;
/** What it says goes to the file. This process serves the packages meanwhile. */
const run = ([file, ...args]: readonly string[], log: string): Promise<void> =>
  new Promise((resolve, reject) => {
    const to = openSync(log, 'w');
    const child = spawn(file!, args, { env, cwd: cache, stdio: ['ignore', to, to], timeout: LIMIT_MS });
    child.on('error', reject);
    child.on('close', () => (closeSync(to), resolve()));
  });

/** Each tool has a host of its own, and both hosts go by one name. */
const NAME = 'h1';
const hosts = { ansible: hostOf(lab, 1), kplay: hostOf(lab, 2) };

const tryRole = async (role: string, tool: Tool, folder: string): Promise<void> => {
  const { name, address, dir, number } = hosts[tool];
  if (existsSync(dir)) output(kplay, 'lab', 'down', name);
  output(kplay, 'lab', 'up', '1', '--from', String(number));
  const prepare = `hostname ${NAME}; echo ${NAME} >/etc/hostname; printf '127.0.0.1 localhost\\n::1 localhost\\n${address} ${NAME}\\n' >/etc/hosts
    echo 'deb http://${lab.gateway}:${ARCHIVE_PORT}/ bookworm main' >/etc/apt/sources.list; apt-get --quiet update`;
  await run([kplay, 'lab', 'ssh', name, prepare], join(folder, `${tool}.prepared`));
  const playbook = join(folder, 'play.json');
  writeFileSync(playbook, JSON.stringify([{ hosts: NAME, become: true, vars: ROLES[role], roles: [role] }]));
  const inventory = join(folder, `${tool}.inventory`);
  const login = `ansible_user=root ansible_ssh_private_key_file=${keyOf(lab)} ansible_ssh_common_args='-o UserKnownHostsFile=${knownHostsOf(lab)}'`;
  writeFileSync(inventory, `${NAME} ansible_host=${address} ${login} ansible_python_interpreter=/usr/bin/python3\n`);
  for (const time of ['first', 'second']) await run([...TOOLS[tool], '-i', inventory, playbook], join(folder, `${tool}.${time}`));
  await run([kplay, 'lab', 'ssh', name, readFileSync(join(import.meta.dirname, 'state.sh'), 'utf8')], join(folder, `${tool}.left`));
  const copies = join(folder, `${tool}.files`);
  rmSync(copies, { recursive: true, force: true });
  for (const part of ['etc', 'var/spool/cron']) {
    const written = join(dir, 'upper', part);
    mkdirSync(dirname(join(copies, part)), { recursive: true });
    if (existsSync(written)) output('cp', '-a', written, join(copies, part));
  }
};

/** What tells a lab host's address, what each host draws for itself, databases that hold the moment they were made, and accounts as they were one step before. */
const OWN =
  /^\/etc\/(?:hosts|kplay-lab\/boot|sasldb2|bind\/rndc\.key|ssl\/.*snakeoil.*|.*\.db|g?shadow-|group-|passwd-)$|^\/(?:root|home\/(?:ops|nopass))\/\.ssh\/authorized_keys$/;
/** Also in the line by which crontab says what it installed and when. */
const TIME = /\d{4}-\d\d-\d\d[T ][\d:.]+|\(\S+ installed on [^)]+\)/g;
/** Whether a file differs in nothing but the time that it tells. */
const isAlike = (folder: string, path: string): boolean => {
  if (OWN.test(path)) return true;
  const [ansible, kplay] = (['ansible', 'kplay'] as const).map(tool => {
    const file = join(folder, `${tool}.files`, path);
    return existsSync(file) ? readFileSync(file, 'latin1').replaceAll(TIME, 'TIME') : undefined;
  });
  return ansible !== undefined && ansible === kplay;
};
const trialOf = (folder: string, tool: Tool): Trial => {
  const read = (what: string): string => readFileSync(join(folder, `${tool}.${what}`), 'utf8');
  return { first: read('first'), second: read('second'), left: read('left') };
};
const nameOf = (folder: string): string => folder.replace(/^(?:roles|collections\/ansible_collections)\//, '').replace('/', '.');
const linkTo = (role: string): string => {
  const into = Object.keys(SOURCES).find(each => `${role}.`.startsWith(`${nameOf(each)}.`))!;
  const [repository, commit = ''] = SOURCES[into]!.split('@');
  return `[${role}](https://github.com/${repository}/tree/${commit})`;
};
const row = (role: string, { ran, changed, failed, again, differences }: Compared): string => {
  const { statuses, files, packages, units } = differences;
  const cells = [
    linkTo(role),
    ran,
    failed > 0 ? `${changed}, then failed` : changed,
    again.join(' / '),
    ...[statuses, files, packages, units].map(cell),
  ];
  return `| ${cells.join(' | ')} |`;
};

const roles = positionals.length > 0 ? positionals : Object.keys(ROLES);
const tools = (Object.keys(TOOLS) as Tool[]).filter(tool => (flags.only ?? tool) === tool);
for (const [into, source] of Object.entries(SOURCES)) fetchSource(into, source);
const lines = [
  '| role | tasks | changed | again, Ansible / kplay | statuses | files | packages | units |',
  '| --- | ---: | ---: | ---: | --- | --- | --- | --- |',
];
if (tools.length > 0) output(kplay, 'lab', 'up', '1');
const archive = tools.length > 0 ? await serveArchive(lab.gateway, ARCHIVE_PORT, join(cache, 'archive')) : undefined;
try {
  for (const role of roles) {
    const folder = join(logs, role);
    mkdirSync(folder, { recursive: true });
    await Promise.all(tools.map(tool => tryRole(role, tool, folder)));
    const compared = compare(trialOf(folder, 'ansible'), trialOf(folder, 'kplay'), path => isAlike(folder, path));
    const differences = Object.values(compared.differences).flat();
    writeFileSync(join(folder, 'differences'), differences.map(line => `${line}\n`).join(''));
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
if (flags.write) writeFileSync(page, withPart(readFileSync(page, 'utf8'), 'roles', text));

import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, loadavg, release, tmpdir, totalmem } from 'node:os';
import { join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { stopMasters } from './ansible.ts';
import { factsCase, type Playbook, playbookCases, PLAYBOOKS } from './cases.ts';
import { hostsOf } from './inventory.ts';
import { installPackages } from './packages.ts';
import { plotFile, section, withMeasured } from './page.ts';
import { plot } from './plot.ts';
import type { Case } from './table.ts';
import { timed } from './timed.ts';
import { type Bench, kplayTools, peerTools, type Tool } from './tools.ts';

const { values: flags } = parseArgs({
  options: {
    inventory: { type: 'string', short: 'i', default: '/var/lib/kplay-lab/inventory.ini' },
    limit: { type: 'string', short: 'l', default: 'all' },
    /** Runs of each peer, of each kind. */
    runs: { type: 'string', short: 'n', default: '1' },
    /** Runs of kplay and of the floor, of each kind. */
    'kplay-runs': { type: 'string', short: 'k', default: '7' },
    /** Some parts of it, not all. */
    only: { type: 'string', multiple: true },
    /** Into docs/reference/performance.md. */
    write: { type: 'boolean', default: false },
  },
});
const [peerRuns, ownRuns] = [Number(flags.runs), Number(flags['kplay-runs'])];
const home = join(import.meta.dirname, '..');
const kplay = join(home, 'bin/kplay');
const output = (file: string, ...args: readonly string[]): string => execFileSync(file, args, { encoding: 'utf8' }).trim();
const peers = peerRuns > 0 ? join(output(join(home, 'bench/peers/install.sh')), 'bin') : undefined;
const scratch = mkdtempSync(join(tmpdir(), 'kplay-bench-'));

/** The lab's hosts and the tools that run playbooks on them, asked for by the first part that wants them. */
const openLab = async (): Promise<{ readonly bench: Bench; readonly tools: readonly Tool[] }> => {
  const hosts = hostsOf(kplay, flags.inventory, flags.limit);
  const bench: Bench = {
    home,
    scratch,
    inventory: flags.inventory,
    limit: flags.limit,
    hosts,
    hostsFile: join(scratch, 'hosts.json'),
    ansible: peers,
  };
  writeFileSync(bench.hostsFile, JSON.stringify(hosts));
  const own = kplayTools(bench, ownRuns);
  // It compiles, once.
  for (const { floors } of own) for (const floor of floors?.('files', 'converged').values() ?? []) await timed(floor);
  return { bench, tools: [...own, ...(peers === undefined ? [] : peerTools(bench, peerRuns, peers))] };
};
let lab: ReturnType<typeof openLab> | undefined;

let different = false;
const told = (cases: readonly Case[]): string => {
  different ||= cases.some(({ rows }) => rows.some(({ files = 'same' }) => files !== 'same'));
  if (flags.write) {
    mkdirSync(join(home, 'docs/reference/performance'), { recursive: true });
    for (const each of cases) writeFileSync(join(home, 'docs', plotFile(each)), plot(each));
  }
  return cases.map(section).join('\n\n');
};
const playbook = (one: Playbook) => async (): Promise<string> => {
  const { bench, tools } = await (lab ??= openLab());
  if (one.name === 'modules') await installPackages(bench);
  return told(await playbookCases(one, tools, bench.hosts));
};
const facts = async (): Promise<string> => {
  const { bench, tools } = await (lab ??= openLab());
  return told([await factsCase(tools, bench.hosts)]);
};
/** A bench that makes hosts of its own, or needs none. */
const script =
  (name: string, ...args: readonly string[]) =>
  async (): Promise<string> => {
    const env = { ...process.env, ...(peers !== undefined && { KPLAY_ORACLE: peers }) };
    const child = spawn(process.execPath, [join(home, 'bench', `${name}.ts`), ...args], { env, stdio: ['ignore', 'pipe', 'inherit'] });
    const ended = new Promise<number | null>(resolve => child.once('close', resolve));
    const printed = await textOf(child.stdout);
    if ((await ended) !== 0) throw new Error(`bench/${name}.ts failed`);
    return printed.trim();
  };

const PARTS: Readonly<Record<string, () => Promise<string>>> = {
  ...Object.fromEntries(PLAYBOOKS.map(one => [one.name, playbook(one)])),
  facts,
  large: script('large', '-k', String(Math.min(3, ownRuns))),
  delay: script('delay', '-k', String(Math.min(5, ownRuns))),
  scale: script('scale'),
  copy: script('copy', '-k', String(Math.min(3, ownRuns))),
  site: script('site', '--more'),
  operate: script('operate'),
};

const versions = (bin: string): readonly string[] => {
  const packages = output(join(bin, 'pip'), 'freeze').split('\n');
  return ['ansible-core', 'mitogen', 'pyinfra'].map(name => packages.find(each => each.startsWith(`${name}==`))!.replace('==', ' '));
};
const conditions = (part: string): string => {
  const machine = `${cpus()[0]?.model ?? 'unknown CPU'}, ${cpus().length} cores, ${(totalmem() / 2 ** 30).toFixed(0)} GiB, Linux ${release()}`;
  const tools = [output(kplay, '--version'), `Node.js ${process.version}`, ...(peers === undefined ? [] : versions(peers))];
  const command = `bench/run --only ${part} -n ${peerRuns} -k ${ownRuns}`;
  return `\`${command}\` on ${new Date().toISOString().slice(0, 10)}: ${machine}, which hosts and controller share; ${tools.join(', ')}; load at the end ${loadavg()[0]!.toFixed(1)}.`;
};

const wanted = flags.only ?? Object.keys(PARTS);
const unknown = wanted.filter(part => !(part in PARTS));
if (unknown.length > 0) throw new Error(`--only takes ${Object.keys(PARTS).join(', ')}, not ${unknown.join(', ')}`);
const page = join(home, 'docs/reference/performance.md');
try {
  for (const part of wanted) {
    const started = performance.now();
    const measured = await PARTS[part]!();
    const text = `${conditions(part)}\n\n${measured}`;
    // Each at once, so that what fails later takes nothing away.
    if (flags.write) writeFileSync(page, withMeasured(readFileSync(page, 'utf8'), part, text));
    process.stdout.write(`## ${part}\n\n${text}\n\n`);
    process.stderr.write(`${part}: ${((performance.now() - started) / 60_000).toFixed(1)} minutes\n`);
  }
  if (different) process.exitCode = 1;
} finally {
  stopMasters(scratch);
  rmSync(scratch, { recursive: true, force: true });
}

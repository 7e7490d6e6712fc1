import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, loadavg, release, tmpdir, totalmem } from 'node:os';
import { join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { stopControlMasters } from './ansible.ts';
import { factsCase, type Playbook, playbookCases, PLAYBOOKS } from './cases.ts';
import { hostsOf } from './inventory.ts';
import { installPackages } from './packages.ts';
import { withCases } from './page.ts';
import { type Case, report } from './table.ts';
import { timed } from './timed.ts';
import { type Bench, kplayTools, peerTools, type Tool } from './tools.ts';
import { InvalidBenchmark, requireHosts } from './validate.ts';

const { values: flags } = parseArgs({
  options: {
    inventory: { type: 'string', short: 'i', default: '/var/lib/kplay-lab/inventory.ini' },
    limit: { type: 'string', short: 'l', default: 'all' },
    /** Runs of each other tool per case. */
    runs: { type: 'string', short: 'n', default: '1' },
    /** Runs of kplay and of the baseline per case. */
    'kplay-runs': { type: 'string', short: 'k', default: '7' },
    /** The suites to run; all by default. */
    only: { type: 'string', multiple: true },
    /** Update the playbook table in docs/reference/performance.md. */
    write: { type: 'boolean', default: false },
  },
});
const [peerRuns, kplayRuns] = [Number(flags.runs), Number(flags['kplay-runs'])];
const home = join(import.meta.dirname, '..');
const kplay = join(home, 'bin/kplay');
const page = join(home, 'docs/reference/performance.md');
const scratch = mkdtempSync(join(tmpdir(), 'kplay-bench-'));
const output = (file: string, ...args: readonly string[]): string => execFileSync(file, args, { encoding: 'utf8' }).trim();
const version = (): string => output(kplay, '--version');
const today = (): string => new Date().toISOString().slice(0, 10);

/** The bin directory of the other tools, which are installed on first use. */
const peersBin = (): string | undefined => (peerRuns > 0 ? join(output(join(home, 'bench/peers/install.sh')), 'bin') : undefined);

const openLab = async (): Promise<{ readonly bench: Bench; readonly tools: readonly Tool[] }> => {
  const { inventory, limit } = flags;
  const hosts = hostsOf(kplay, inventory, limit);
  requireHosts(hosts, inventory, limit);
  const peers = peersBin();
  const bench: Bench = { home, scratch, inventory, limit, hosts, hostsFile: join(scratch, 'hosts.json'), ansible: peers };
  writeFileSync(bench.hostsFile, JSON.stringify(hosts));
  const own = kplayTools(bench, kplayRuns);
  // Warms the baseline's compile cache.
  for (const { baselines } of own) for (const baseline of baselines?.('files', 'converged').values() ?? []) await timed(baseline);
  return { bench, tools: [...own, ...(peers === undefined ? [] : peerTools(bench, peerRuns, peers))] };
};
let lab: ReturnType<typeof openLab> | undefined;

/** Writes after each suite, so that a later failure loses nothing. A case in which the tools left different files is not published. */
const publish = (cases: readonly Case[]): string => {
  if (cases.some(({ rows }) => rows.some(({ files = 'same' }) => files !== 'same'))) process.exitCode = 1;
  else if (flags.write) writeFileSync(page, withCases(readFileSync(page, 'utf8'), cases, `${version().replace('kplay ', '')}, ${today()}`));
  return cases.map(report).join('\n\n');
};
const playbook = (one: Playbook) => async (): Promise<string> => {
  const { bench, tools } = await (lab ??= openLab());
  if (one.name === 'modules') await installPackages(bench);
  return publish(await playbookCases(one, tools, bench.hosts));
};
const facts = async (): Promise<string> => {
  const { bench, tools } = await (lab ??= openLab());
  return publish([await factsCase(tools, bench.hosts)]);
};
/** A suite that creates its own hosts, or needs none. */
const script =
  (name: string, ...args: readonly string[]) =>
  async (): Promise<string> => {
    const peers = peersBin();
    const env = { ...process.env, ...(peers !== undefined && { KPLAY_ORACLE: peers }) };
    const child = spawn(process.execPath, [join(home, 'bench', `${name}.ts`), ...args], { env, stdio: ['ignore', 'pipe', 'inherit'] });
    const exitCode = new Promise<number | null>(resolve => child.once('close', resolve));
    const printed = await textOf(child.stdout);
    if ((await exitCode) !== 0) throw new Error(`bench/${name}.ts failed`);
    return printed.trim();
  };

const SUITES: Readonly<Record<string, () => Promise<string>>> = {
  ...Object.fromEntries(PLAYBOOKS.map(one => [one.name, playbook(one)])),
  facts,
  large: script('large', '-k', String(Math.min(3, kplayRuns))),
  delay: script('delay', '-k', String(Math.min(5, kplayRuns))),
  scale: script('scale'),
  copy: script('copy', '-k', String(Math.min(3, kplayRuns))),
  site: script('site', '--more'),
  operate: script('operate'),
};

const versions = (bin: string): readonly string[] => {
  const packages = output(join(bin, 'pip'), 'freeze').split('\n');
  return ['ansible-core', 'mitogen', 'pyinfra'].map(name => packages.find(each => each.startsWith(`${name}==`))!.replace('==', ' '));
};
const conditions = (suite: string): string => {
  const peers = peersBin();
  const memory = `${(totalmem() / 2 ** 30).toFixed(0)} GiB`;
  const tools = [version(), `Node.js ${process.version}`, ...(peers === undefined ? [] : versions(peers))];
  return [
    `- Command: \`bench/run --only ${suite} -n ${peerRuns} -k ${kplayRuns}\`, on ${today()}`,
    `- Machine: ${cpus()[0]?.model ?? 'unknown CPU'}, ${cpus().length} cores, ${memory}, Linux ${release()}`,
    `- Versions: ${tools.join(', ')}`,
    `- Load average at the end: ${loadavg()[0]!.toFixed(1)}`,
  ].join('\n');
};

try {
  const selected = flags.only ?? Object.keys(SUITES);
  const unknown = selected.filter(suite => !(suite in SUITES));
  if (unknown.length > 0)
    throw new InvalidBenchmark(`Unknown suite ${unknown.join(', ')}. --only takes ${Object.keys(SUITES).join(', ')}.`);
  if (flags.write && peerRuns === 0)
    throw new InvalidBenchmark('--write needs the times of the other tools from the same run. Remove -n 0.');
  for (const suite of selected) {
    const started = performance.now();
    const results = await SUITES[suite]!();
    process.stdout.write(`## ${suite}\n\n${conditions(suite)}\n\n${results}\n\n`);
    process.stderr.write(`${suite}: ${((performance.now() - started) / 60_000).toFixed(1)} minutes\n`);
  }
} catch (error) {
  if (!(error instanceof InvalidBenchmark)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
} finally {
  stopControlMasters(scratch);
  rmSync(scratch, { recursive: true, force: true });
}

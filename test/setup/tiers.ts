import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { testFiles } from './starts-programs.ts';

/** `npm run test:quick`, `npm test` and `npm run e2e`. Each tier includes the one before it. */
export const TIERS = ['quick', 'ci', 'e2e'] as const;
export type Tier = (typeof TIERS)[number];

/**
 * Files that `npm test` leaves to the e2e tier, beside all `*.drill.test.ts`: slow ones whose subject seldom changes, or is covered by a faster test.
 * To move a file between the two tiers, add or remove its line.
 */
export const E2E_ONLY: readonly string[] = [
  'test/app/output/callbacks.oracle.test.ts', // Faster: the tests of test/app/report.
  'test/app/converge/converge.lab.test.ts', // Waits for cron and timers. Faster: converge.test.ts.
  'test/app/run/kills.lab.test.ts', // Faster: app/run/journal/kills.test.ts, shell/temp-files.test.ts.
  'test/app/scenario/scenarios.lab.test.ts', // Boots labs of its own.
  'test/cli/openssh.test.ts', // Faster: hosts/transport/clients.test.ts.
  'test/cluster/preflight/preflight.lab.test.ts', // Faster: preflight.test.ts, inspection.test.ts.
  'test/cluster/traffic.lab.test.ts',
  'test/engine/task/lookahead.lab.test.ts', // Faster: lookahead.test.ts, chain.test.ts.
  'test/cluster/etcd/backup.lab.test.ts', // A whole cluster is backed up and restored in test/cluster.
  'test/cluster/etcd/damage.lab.test.ts', // Faster: the repair in cluster.lab.test.ts.
  'test/cluster/etcd/founding.lab.test.ts', // Interrupted bootstraps. The other tests of test/cluster/etcd begin with a whole one.
  'test/cluster/etcd/install.lab.test.ts', // The clusters in test/cluster install etcd, and converge.
  'test/cluster/etcd/replace.lab.test.ts', // A member is replaced in servers.lab.test.ts.
  'test/cluster/etcd/status.lab.test.ts', // Faster: playbooks/status.test.ts.
  'test/cluster/etcd/systemd.lab.test.ts', // Repeats install and upgrade in another variant.
  'test/cluster/kubernetes/kubectl.lab.test.ts', // Faster: kubeconfig.test.ts.
  'test/cluster/kubernetes/sets.lab.test.ts',
  'test/cluster/kubernetes/watched.lab.test.ts',
  'test/hosts/transport/openssh/link.test.ts', // Faster: clients.test.ts, ssh/login.test.ts.
  'test/lab/kubernetes.lab.test.ts', // The clusters in test/cluster run these images.
  'test/lab/lifecycle.lab.test.ts', // Every lab test boots the lab.
  'test/lab/mirror/mirror.lab.test.ts', // servers.lab.test.ts installs from the mirror.
  'test/app/operator/operate.lab.test.ts', // Faster: the other files of test/app/operator.
  'test/oracle/playbooks.lab.test.ts', // Faster: oracle/playbooks.test.ts, tasks/oracle.test.ts.
  'test/playbooks/host.lab.test.ts', // Boots a host of each kind.
  'test/playbooks/runtime.lab.test.ts', // Installs Docker on a bare host.
  'test/tasks/docker/docker_engine.lab.test.ts',
  'test/tasks/docker/docker_names.lab.test.ts',
  'test/tasks/programs.oracle.test.ts', // Faster: the tests of each module.
  'test/tasks/system/reboot.lab.test.ts', // Faster: reboot.test.ts.
];

/** Files that start no program, but are too slow for the quick tier. */
const NOT_QUICK: readonly string[] = ['test/engine/task/lookahead.test.ts', 'test/cluster/guard/model.test.ts'];

/** How many cases generated tests try in the faster tiers. The full count is each test's own default. */
const CASE_COUNTS: Readonly<Record<Tier, Readonly<Record<string, string>>>> = {
  quick: { KPLAY_LIMIT_RUNS: '25', KPLAY_SHARD_RUNS: '30' },
  ci: {
    KPLAY_SECRET_RUNS: '2',
    KPLAY_COLLECTION_CALLS: '10',
    KPLAY_EDITED_KILLS: '5',
    KPLAY_KILLED_CHAINS: '10',
    KPLAY_PLAN_INPUTS: '42',
    KPLAY_KEYWORD_CASES: '30',
    KPLAY_LIMIT_RUNS: '25',
    KPLAY_CHAIN_RUNS: '20',
    KPLAY_CONFLICT_RUNS: '10',
    KPLAY_PYTHON_CASES: '200',
    KPLAY_RANDOM_PLANS: '4',
    KPLAY_RANDOM_PLAYBOOKS: '25',
    KPLAY_SHARD_RUNS: '60',
  },
  e2e: {},
};

type Env = Readonly<Record<string, string | undefined>>;

/** Vitest without KPLAY_TIER runs whatever file it is given, in full. */
export const tierOf = (env: Env): Tier => {
  const name = env['KPLAY_TIER'] ?? 'e2e';
  const tier = TIERS.find(known => known === name);
  if (tier === undefined) throw new Error(`KPLAY_TIER must be one of ${TIERS.join(', ')}, not ${name}`);
  return tier;
};

/** A count that the user has set is kept. */
export const caseCountsOf = (tier: Tier, env: Env): Record<string, string> =>
  Object.fromEntries(Object.entries(CASE_COUNTS[tier]).filter(([name]) => env[name] === undefined));

/** The files of a tier, by Vitest project. */
export const filesOf = (tier: Tier): Record<'unit' | 'programs' | 'lab' | 'drills', string[]> => {
  const all = readdirSync('test', { recursive: true, encoding: 'utf8' }).map(file => join('test', file));
  const { unit, programs } = testFiles();
  const from = (first: Tier, files: readonly string[]): string[] =>
    files.filter(file => TIERS.indexOf(tier) >= TIERS.indexOf(E2E_ONLY.includes(file) ? 'e2e' : NOT_QUICK.includes(file) ? 'ci' : first));
  const endingIn = (suffix: string): string[] => all.filter(file => file.endsWith(suffix));
  return {
    unit: from('quick', unit),
    programs: from('ci', programs),
    lab: from('ci', endingIn('.lab.test.ts')),
    drills: from('e2e', endingIn('.drill.test.ts')),
  };
};

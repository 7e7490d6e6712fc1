// Measures the cost of pacing on a running cluster: `node bench/pacing.ts INVENTORY [OTHER_KPLAY]`. Given another version's bin/kplay, it also
// compares a converged site.yaml between the two versions.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { timed } from './timed.ts';

const RUNS = 5;
const COMMANDS = 50;
const [inventory, other] = process.argv.slice(2);
if (inventory === undefined) throw new Error('usage: node bench/pacing.ts INVENTORY [OTHER_KPLAY]');
const kplay = join(import.meta.dirname, '../bin/kplay');
const directory = mkdtempSync(join(tmpdir(), 'kplay-pacing-'));

const commands = (name: string, keywords: object): readonly string[] => {
  const tasks = Array.from({ length: COMMANDS }, () => ({ command: 'uptime' }));
  writeFileSync(join(directory, name), JSON.stringify([{ hosts: 'etcds', gather_facts: false, become: true, ...keywords, tasks }]));
  return [kplay, 'run', '-i', inventory, join(directory, name)];
};
const site = (program: string): readonly string[] => [program, 'run', '-i', inventory, 'site.yaml'];

/** Compares the medians of alternating runs, after one warm-up run of each. */
const compare = async (title: string, ...pair: readonly (readonly string[])[]): Promise<void> => {
  const times: number[][] = [[], []];
  for (let run = 0; run <= RUNS; run++)
    for (const [index, argv] of pair.entries()) {
      const { seconds, stdout } = await timed({ argv, cwd: directory });
      if (!/ ok=[1-9]/.test(stdout)) throw new Error(`${argv.join(' ')} ran on no host`);
      if (argv.includes('site.yaml') && / changed=[1-9]/.test(stdout)) throw new Error(`${argv.join(' ')} changed something`);
      if (run > 0) times[index]!.push(seconds);
    }
  const [own = 0, base = 0] = times.map(all => all.toSorted((a, b) => a - b)[RUNS >> 1]);
  console.log(`| ${title} | ${own.toFixed(2)} s | ${base.toFixed(2)} s | ${(own / base).toFixed(2)} × |`);
};

try {
  await compare(`${COMMANDS} commands, vs. \`guard: none\``, commands('paced.json', {}), commands('none.json', { guard: 'none' }));
  if (other !== undefined) await compare('converged site.yaml, vs. the other version', site(kplay), site(other));
} finally {
  rmSync(directory, { recursive: true });
}

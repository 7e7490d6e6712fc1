// Measures how long a run waits for sync(1) on the file system of a directory: `node bench/disk.ts DIRECTORY`.
import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

const RUNS = 21;
const CASES = [
  { name: '1 file', files: 1, command: false },
  { name: '10 files', files: 10, command: false },
  { name: '100 files', files: 100, command: false },
  { name: '1 file and a command', files: 1, command: true },
];
const directory = mkdtempSync(join(resolve(process.argv[2] ?? '.'), 'kplay-disk-'));
const [log, bin, play] = [join(directory, 'log'), join(directory, 'bin'), join(directory, 'play.json')];
const kplay = join(import.meta.dirname, '../bin/kplay');
mkdirSync(bin);
// A wrapper that logs how long the real sync takes.
writeFileSync(
  join(bin, 'sync'),
  `#!/bin/sh\nbegun=$(date +%s%N)\n/bin/sync "$@" || exit\necho $((($(date +%s%N) - start) / 1000)) >>${log}\n`,
);
chmodSync(join(bin, 'sync'), 0o755);

/** Milliseconds of sync in a run that rewrites the files, optionally followed by a command, which makes kplay sync whole file systems. */
const measure = ({ files, command }: (typeof CASES)[number]): number => {
  const content = `${Math.random()} ${'x'.repeat(2000)}`;
  const copies = Array.from({ length: files }, (_, i) => ({ copy: { dest: join(directory, `file-${i}`), content } }));
  const tasks = [...copies, ...(command ? [{ command: 'true' }] : [])];
  writeFileSync(play, JSON.stringify([{ hosts: 'all', gather_facts: false, tasks }]));
  writeFileSync(log, '');
  execFileSync(kplay, ['run', play, '-i', 'localhost,', '-c', 'local'], {
    env: { ...process.env, PATH: `${bin}:${process.env['PATH']}` },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const [us, ...more] = readFileSync(log, 'utf8').trim().split('\n').map(Number);
  if (!us || more.length > 0) throw new Error(`expected one sync in a run, but found ${us ? more.length + 1 : 0}`);
  return us / 1000;
};

try {
  const spent = CASES.map((): number[] => []);
  // The cases alternate, so that other disk activity affects them equally.
  for (let run = 0; run < RUNS; run++) for (const [index, one] of CASES.entries()) spent[index]!.push(measure(one));
  console.log('| changed | min ms | median ms | max ms |\n| --- | ---: | ---: | ---: |');
  for (const [index, { name }] of CASES.entries()) {
    const sorted = spent[index]!.toSorted((a, b) => a - b);
    console.log(`| ${name} | ${[sorted[0]!, sorted[RUNS >> 1]!, sorted.at(-1)!].map(ms => ms.toFixed(1)).join(' | ')} |`);
  }
} finally {
  rmSync(directory, { recursive: true, force: true });
}

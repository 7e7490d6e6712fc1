// Measures the controller alone, with large inventories, variables and skipped tasks. See bench/README.md.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { ansible } from './ansible.ts';
import { median, row, times } from './table.ts';
import { type Command, type Ran, timed } from './timed.ts';

const { values } = parseArgs({ options: { runs: { type: 'string', short: 'k', default: '5' } } });
const runs = Number(values.runs);
const kplay = join(import.meta.dirname, '..', 'bin', 'kplay');
const oracle = process.env['KPLAY_ORACLE'];

interface Case {
  readonly name: string;
  readonly hosts: number;
  readonly playbook?: string;
  /** If all hosts would take Ansible hours, both tools also run on this many hosts. */
  readonly subset?: number;
}

const play = (...tasks: readonly string[]): string => `- hosts: all\n  gather_facts: false\n  tasks:\n${tasks.join('\n')}\n`;
const skipped = (name: string): string => `    - {name: ${name}, ping: , when: number | int < 0}`;
const PAGE = `    - assert: {that: page | length > 10000}
      vars:
        page: "{% for name in groups['all'] %}{{ name }} {{ hostvars[name].address }};{% endfor %}"`;

const CASES: readonly Case[] = [
  { name: 'inventory --list', hosts: 10_000 },
  { name: 'a template over all hosts, rendered for each', hosts: 1000, playbook: play(PAGE), subset: 5 },
  { name: '1 task, all skipped', hosts: 10_000, playbook: play(skipped('never')), subset: 500 },
  {
    name: '1,000 tasks, all skipped',
    hosts: 50,
    playbook: play(...Array.from({ length: 1000 }, (_, n) => skipped(`never ${n}`))),
    subset: 20,
  },
];

const inventory = (hosts: number): string => `[fleet]
h[00001:${String(hosts).padStart(5, '0')}]
[fleet:vars]
ansible_connection=local
number="{{ inventory_hostname[1:] | int }}"
address="10.0.{{ number | int // 250 }}.{{ number | int % 250 }}"
`;

const scratch = mkdtempSync(join(tmpdir(), 'kplay-large-'));
const runAnsible = oracle === undefined ? undefined : ansible({ bin: oracle, scratch, forks: 50 });

const commands = ({ playbook }: Case, hosts: string, limit: readonly string[]): { kplay: Command; ansible: Command | undefined } => {
  if (playbook === undefined) {
    const args = ['-i', hosts, '--list'];
    return {
      kplay: { argv: [kplay, 'inventory', ...args] },
      ansible: oracle === undefined ? undefined : { argv: [join(oracle, 'ansible-inventory'), ...args] },
    };
  }
  const file = join(scratch, 'play.yml');
  writeFileSync(file, playbook);
  const args = ['-i', hosts, file, ...limit];
  return { kplay: { argv: [kplay, 'run', ...args] }, ansible: runAnsible?.('ansible-playbook', args) };
};

const formatRun = ({ seconds, cpu }: Ran): string => `${seconds.toFixed(2)} s, ${cpu.toFixed(2)} s CPU`;
const measure = async (command: Command): Promise<{ text: string; seconds: number }> => {
  const seconds: number[] = [];
  const cpu: number[] = [];
  for (let run = 0; run < runs; run += 1) {
    const ran = await timed(command);
    seconds.push(ran.seconds);
    cpu.push(ran.cpu);
  }
  const [low, high] = [Math.min(...seconds), Math.max(...seconds)];
  const middle = median(seconds);
  return { text: `${middle.toFixed(2)} [${low.toFixed(2)}–${high.toFixed(2)}], CPU ${median(cpu).toFixed(2)}`, seconds: middle };
};

try {
  console.log('| case | hosts | kplay s | ansible s | ratio |\n| --- | ---: | ---: | ---: | ---: |');
  for (const each of CASES) {
    const file = join(scratch, 'hosts');
    writeFileSync(file, inventory(each.hosts));
    for (const subset of each.subset === undefined ? [undefined] : [undefined, each.subset]) {
      const limit = subset === undefined ? [] : ['--limit', `all[0:${subset - 1}]`];
      const both = commands(each, file, limit);
      const own = await measure(both.kplay);
      const kplayOnly = subset === undefined && each.subset !== undefined;
      const peer = both.ansible && !kplayOnly ? await timed(both.ansible) : undefined;
      const ratio = peer && peer.seconds / own.seconds;
      const hosts = subset === undefined ? String(each.hosts) : `${subset} of ${each.hosts}`;
      console.log(row([each.name, hosts, own.text, peer ? formatRun(peer) : '', ratio === undefined ? '' : times(ratio)]));
    }
  }
  console.log(`\nkplay: median [min–max] of ${runs} runs. Ansible: one run.`);
} finally {
  rmSync(scratch, { recursive: true });
}

import { lstatSync, mkdirSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { Plan } from '../../../src/model/plan.ts';
import { kplayHere } from '../../cli/_in-process.ts';
import { folder, type Ran } from '../../cli/_kplay.ts';

/** Hosts a and b, both this machine, each with a folder of its own that `root` names. */
export class Site {
  readonly dir: string;
  constructor(
    tasks: readonly object[],
    { play = {}, files = {} }: { readonly play?: object; readonly files?: Record<string, string> } = {},
  ) {
    const hosts = 'a\nb\n[all:vars]\nansible_connection=local\nroot={{ playbook_dir }}/h/{{ inventory_hostname }}\n';
    this.dir = folder({ 'site.yml': playbook(tasks, play), hosts, ...files });
    for (const host of ['a', 'b']) mkdirSync(this.at(`h/${host}`), { recursive: true });
  }

  at(name: string): string {
    return join(this.dir, name);
  }
  async kplay(...line: readonly string[]): Promise<Ran> {
    const { code, stdout, stderr } = await kplayHere(this.dir, line, { PATH: process.env['PATH'], HOME: this.dir });
    return { code, stdout: stdout.replaceAll(this.dir, '.'), stderr: stderr.replaceAll(this.dir, '.') };
  }
  plan(...more: readonly string[]): Promise<Ran> {
    return this.kplay('plan', 'site.yml', '-i', 'hosts', '-o', 'plan.json', ...more);
  }
  apply(...more: readonly string[]): Promise<Ran> {
    return this.kplay('run', '--plan', 'plan.json', ...more);
  }
  get kept(): Plan {
    return JSON.parse(readFileSync(this.at('plan.json'), 'utf8')) as Plan;
  }
  /** By task: its state on the host, and what it waits for. */
  states(host = 'a'): Record<string, string> {
    return Object.fromEntries(
      this.kept.tasks.flatMap(({ name, prospects }) => {
        const { state, until } = prospects.find(({ hosts }) => hosts.includes(host)) ?? {};
        return state ? [[name, until ? `until ${'task' in until ? until.task : until.because}` : state]] : [];
      }),
    );
  }
  /** All that the hosts have. */
  get tree(): readonly string[] {
    return readdirSync(this.at('h'), { recursive: true, encoding: 'utf8' })
      .toSorted()
      .map(name => {
        const path = this.at(`h/${name}`);
        const info = lstatSync(path);
        const holds = info.isFile() ? readFileSync(path, 'utf8') : info.isSymbolicLink() ? readlinkSync(path) : '';
        return `${name} ${info.mode.toString(8)} ${holds.replaceAll(this.dir, '.')}`;
      });
  }
}

export const playbook = (tasks: readonly object[], play: object = {}): string =>
  JSON.stringify([{ name: 'site', hosts: 'all', gather_facts: false, ...play, tasks }], null, 1);

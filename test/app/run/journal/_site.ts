import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { folder, type Ran, started } from '../../../cli/_kplay.ts';

/** A command that leaves a line in its host's log. */
export const logs = (words: string): string => `echo ${words} >>{{ inventory_hostname }}.log`;
/** Kills the kplay that runs it, the first time. */
export const KILLS = '[ -e killed ] || { touch killed; kill -KILL $(cat pid); }';

/** A project on hosts that are this machine, with journals of its own. */
export class Site {
  readonly dir: string;
  readonly journals: string;
  constructor(tasks: readonly object[], play: object = {}, hosts = ['a'], files: Readonly<Record<string, string>> = {}) {
    const inventory = `${hosts.join('\n')}\n[all:vars]\nansible_connection=local\n`;
    this.dir = folder({ hosts: inventory, 'kplay.config.yaml': 'inventory: hosts\n', ...files });
    this.journals = join(this.dir, 'state/kplay/runs');
    this.edit(tasks, play);
  }

  /** The first task is in line 2, and so on. */
  edit(tasks: readonly object[], play: object = {}): void {
    const head = JSON.stringify({ hosts: 'all', gather_facts: false, ...play }).slice(0, -1);
    this.write('site.yml', `[${head}, "tasks": [\n${tasks.map(task => JSON.stringify(task)).join(',\n')}\n]}]\n`);
  }
  start(args: readonly string[], env: Readonly<Record<string, string>> = {}): ReturnType<typeof started> {
    const running = started(this.dir, args, { XDG_STATE_HOME: join(this.dir, 'state'), ...env });
    this.write('pid', String(running.child.pid));
    running.child.stdin?.end();
    return running;
  }
  kplay(...args: readonly string[]): Promise<Ran> {
    return this.start(args).ran;
  }
  run(...args: readonly string[]): Promise<Ran> {
    return this.kplay('run', 'site.yml', ...args);
  }
  resume(...args: readonly string[]): Promise<Ran> {
    return this.kplay('run', '--resume', ...args);
  }

  write(name: string, text = ''): void {
    writeFileSync(join(this.dir, name), text);
  }
  log(host = 'a'): readonly string[] {
    const file = join(this.dir, `${host}.log`);
    return existsSync(file) ? readFileSync(file, 'utf8').trimEnd().split('\n') : [];
  }
  /** Of the only run. */
  get journal(): string {
    return join(this.journals, readdirSync(this.journals)[0]!);
  }
  /** Makes the journal that of a run which was killed when it had written the last line that matches. */
  cutBehind(pattern: RegExp, torn = ''): void {
    const lines = readFileSync(this.journal, 'utf8').split('\n');
    writeFileSync(this.journal, `${lines.slice(0, lines.findLastIndex(line => pattern.test(line)) + 1).join('\n')}\n${torn}`);
  }
}

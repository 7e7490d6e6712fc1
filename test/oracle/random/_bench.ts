import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Writable } from 'node:stream';
import { runCli } from '../../../src/cli/program.ts';
import type { Event } from '../../../src/model/event.ts';
import { around } from '../../cli/_system.ts';
import { disagreements, unlike } from '../_compare.ts';
import { heardOf, lines } from '../_play.ts';
import { type Heard, replaced, toldBy, type Told } from '../_told.ts';
import { Ansible } from './_ansible.ts';
import type { Project } from './_playbook.ts';

type Runner = (folder: string, args: readonly string[]) => Promise<Heard>;
export interface Played {
  readonly heard: Heard;
  readonly told: Told;
  readonly files: Readonly<Record<string, string>>;
}

/** Gives projects to both tools. */
export class Bench {
  readonly #home = mkdtempSync(join(tmpdir(), 'kplay-random-'));
  readonly #ansible: Ansible;
  #last: Promise<unknown> = Promise.resolve();
  constructor(bin: string) {
    this.#ansible = new Ansible(bin, join(this.#home, 'ansible'));
  }

  /** What the two do differently, one line each. */
  disagreements(project: Project): Promise<readonly string[]> {
    const found = this.#compare(project);
    this.#last = found.catch(() => undefined);
    return found;
  }
  /** What kplay does, and what Ansible does if it runs the tasks in its own process. */
  async both(project: Project): Promise<readonly [Played, Played]> {
    return [await this.#play(kplay, project), await this.#play((folder, args) => this.#ansible.run(folder, args, true), project)];
  }
  async #compare(project: Project): Promise<readonly string[]> {
    const ours = await this.#play(kplay, project);
    const theirs = (quick: boolean): Promise<Played> => this.#play((folder, args) => this.#ansible.run(folder, args, quick), project);
    const found = differences(ours, await theirs(true));
    return found.length === 0 ? found : differences(ours, await theirs(false));
  }

  async #play(run: Runner, { files, args }: Project): Promise<Played> {
    const home = mkdtempSync(join(this.#home, 'run-'));
    const [folder, scratch] = [join(home, 'project'), join(home, 'scratch')];
    mkdirSync(scratch);
    for (const [file, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeFileSync(join(folder, file), text);
    }
    const raw = await run(folder, ['-i', 'hosts.yml', '-e', `scratch=${scratch}`, ...args, 'site.yml']);
    const heard = replaced(raw as never, home, '{home}') as never;
    const left = readdirSync(scratch).map(name => [name, readFileSync(join(scratch, name), 'utf8')]);
    rmSync(home, { recursive: true });
    return { heard, told: toldBy(heard), files: Object.fromEntries(left) };
  }

  /** After the last comparison, which a limit of time may have left alone. */
  async end(): Promise<void> {
    await this.#last;
    this.#ansible.end();
    rmSync(this.#home, { recursive: true });
  }
}

const differences = (ours: Played, theirs: Played): readonly string[] => {
  const found = [...disagreements(ours.told, theirs.told), ...unlike('files', ours.files, theirs.files)];
  return found.length === 0 ? found : [...found, `ansible said: ${theirs.told.said}`, `kplay said: ${ours.told.said}`];
};

class Text extends Writable {
  text = '';
  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.text += chunk.toString();
    done();
  }
}
const kplay: Runner = async (cwd, args) => {
  const [stdout, stderr] = [new Text(), new Text()];
  const system = { env: process.env, cwd, stdout: stdout as never, stderr: stderr as never, home: cwd, version: '0', ...around };
  const exitCode = await runCli(['run', '--json', ...args], system);
  return heardOf(lines<Event>(stdout.text), exitCode, stderr.text);
};

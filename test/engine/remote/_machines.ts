import { execFileSync } from 'node:child_process';
import { chmodSync } from 'node:fs';
import type { Connector } from '../../../src/model/session.ts';
import { sh } from '../../../src/hosts/shell/sh.ts';
import { FakeClock } from '../_fake.ts';
import { connectBy, shells, tempFolder } from '../../hosts/transport/_shells.ts';

const TREE = String.raw`find . -mindepth 1 -printf '%p %y %m %U:%G %n %l\n' | LC_ALL=C sort; find . -type f | LC_ALL=C sort | xargs -r grep -a ''; :`;

const OWN_ETC = 'mkdir -p "$0"; ln -sf "$(realpath /usr/bin/awk)" "$0/awk"; ln -sfn . "$0/alternatives"; mount --bind "$0" /etc; exec "$@"';

/** A chain prints its mark four times for each link that it reached. */
const actsIn = (script: string, stdout: string): readonly string[] => {
  const mark = /^kplay_m=(.*)/m.exec(script)?.[1];
  if (mark === undefined) return script.includes('kplay:') ? [] : [script];
  const reached = [...script.matchAll(/^kplay_link(?: ((?:'[^']*'|\\')+))?$/gm)].slice(0, (stdout.split(mark).length - 1) / 4);
  return reached.flatMap(([, quoted]) => quoted?.slice(1, -1).replaceAll(`'\\''`, "'") ?? []);
};

export interface Habits {
  /** Which of `shells`. */
  readonly shell?: number;
  readonly umask?: string;
  /** Logins are nobody's. */
  readonly isUnprivileged?: boolean;
  /** The machine's directory `etc` is mounted over /etc. It needs root. */
  readonly hasOwnEtc?: boolean;
}

/**
 * Two machines, `m1` and `m2`, that are real shells in folders of their own. Their `bin` is first on PATH.
 * What follows a dot in an address is one more name; `here` is the controller.
 */
export class Machines {
  readonly clock = new FakeClock();
  readonly folder = tempFolder();
  /** Scripts, as they were sent. */
  readonly requests: string[] = [];
  /** The acts that ran, in a chain or alone. */
  readonly acts: string[] = [];
  onRequest: (script: string) => void = () => undefined;
  readonly #habits: Habits;

  /** `before`: shell text for each of them. */
  constructor(before: readonly string[] = [], habits: Habits = {}) {
    this.#habits = habits;
    chmodSync(this.folder, 0o755);
    for (const [at, name] of ['m1', 'm2'].entries()) this.on('.', `mkdir -m 777 ${name} && cd ${name}\n${before[at] ?? ''}\n:`);
  }

  on(machine: string, script: string): string {
    return execFileSync('sh', ['-c', script], { cwd: `${this.folder}/${machine}`, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
  }
  tree(): readonly string[] {
    return this.on('.', TREE).split('\n');
  }
  /** How many links each chain had. */
  get chains(): readonly number[] {
    return this.requests.map(script => script.match(/^kplay_link(?: |$)/gm)?.length ?? 0).filter(links => links > 0);
  }

  readonly connector: Connector = {
    connect: async ({ host }) => {
      const { shell = 0, umask = '022', isUnprivileged = false, hasOwnEtc = false } = this.#habits;
      const machine = host === 'here' ? 'm1' : host.split('.')[0]!;
      const login = isUnprivileged && process.getuid?.() === 0 ? ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'] : [];
      const argv = login.length > 0 ? shells[0]!.argv : shells[shell % shells.length]!.argv;
      const ownEtc = hasOwnEtc ? ['unshare', '--mount', 'sh', '-ec', OWN_ETC, `${this.folder}/${machine}/etc`] : [];
      const connection = await connectBy(command => [
        ...ownEtc,
        ...login,
        ...argv(`${sh`cd ${this.folder}/${machine}; umask ${umask}; PATH=$PWD/bin:$PATH`}; ${command}`),
      ]);
      return {
        ...connection,
        target: host === 'here' ? connection.target : machine,
        run: async request => {
          this.requests.push(request.script);
          this.onRequest(request.script);
          const response = await connection.run(request);
          this.acts.push(...actsIn(request.script, response.stdout.toString()));
          return response;
        },
      };
    },
  };
}

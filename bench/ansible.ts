import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from './timed.ts';

export interface AnsibleOptions {
  /** Ansible's bin directory. */
  readonly bin: string;
  readonly scratch: string;
  readonly forks: number;
  /** Additional lines for `[defaults]`. */
  readonly defaults?: readonly string[];
}

const controlPathDirectory = (scratch: string): string => join(scratch, 'cp');

/** Ansible with the settings that its documentation recommends for speed: pipelining and ControlPersist. */
export const ansible = ({
  bin,
  scratch,
  forks,
  defaults = [],
}: AnsibleOptions): ((program: 'ansible' | 'ansible-playbook', args: readonly string[]) => Command) => {
  const config = join(mkdtempSync(join(scratch, 'ansible-')), 'ansible.cfg');
  const lines = [
    '[defaults]',
    `forks = ${forks}`,
    'nocows = true',
    // A busy machine is slow, not unreachable.
    'timeout = 60',
    ...defaults,
    '[ssh_connection]',
    'pipelining = True',
    'ssh_args = -o ControlMaster=auto -o ControlPersist=300s',
    `control_path_dir = ${controlPathDirectory(scratch)}`,
  ];
  writeFileSync(config, `${lines.join('\n')}\n`);
  return (program, args) => ({ argv: [join(bin, program), ...args], env: { ANSIBLE_CONFIG: config } });
};

/** The settings that enable Mitogen's strategy plugin from the same virtual environment. */
export const mitogen = (bin: string): readonly string[] => {
  const find = 'import importlib.util as u; print(*u.find_spec("ansible_mitogen").submodule_search_locations)';
  const found = execFileSync(join(bin, 'python3'), ['-c', find], { encoding: 'utf8' }).trim();
  return [`strategy_plugins = ${found}/plugins/strategy`, 'strategy = mitogen_linear'];
};

/** Closes Ansible's persistent connections, which would outlive the benchmark. */
export const stopControlMasters = (scratch: string): void => {
  const directory = controlPathDirectory(scratch);
  if (!existsSync(directory)) return;
  for (const socket of readdirSync(directory))
    execFileSync('ssh', ['-o', `ControlPath=${join(directory, socket)}`, '-O', 'exit', 'bench'], { stdio: 'ignore' });
};

/** Sums `changed` in the recap of Ansible or kplay: `h1 : ok=50 changed=3 …`. */
export const changedInRecap = (output: string): number =>
  [...output.matchAll(/^\S+\s+: ok=\d+ .*?changed=(\d+)/gm)].reduce((sum, [, count]) => sum + Number(count), 0);

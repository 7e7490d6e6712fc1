import { type ChildProcess, spawn } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { cgroupsFor, makeCgroups, removeCgroups } from '../src/lab/cgroup.ts';
import { freePort, keygen } from '../test/hosts/transport/_keys.ts';

export interface Endpoint {
  readonly name: string;
  readonly address: string;
  readonly port?: number;
}

/** A real sshd with its own port and keys. The machine's SSH configuration is not touched. */
export interface Sshd {
  /** Holds all files of the benchmark's hosts. */
  readonly dir: string;
  readonly port: number;
  readonly keyFile: string;
  readonly knownHostsFile: string;
  /** Writes an inventory of these hosts and returns its path. */
  inventory(hosts: readonly Endpoint[]): string;
  /** CPU seconds of sshd and its descendants so far; NaN if systemd manages the cgroups. */
  cpu(): number;
  stop(): Promise<void>;
}

/**
 * kplay shares one connection among hosts with the same machine-id. So each loopback address gets its own machine-id in a mount namespace.
 * All other files are shared.
 */
const MACHINE = `#!/bin/sh
set -- $SSH_CONNECTION
id=DIR/machines/$3
[ -e "$id" ] || echo "$3" | md5sum | cut -c 1-32 >"$id"
export id
exec unshare -m /bin/sh -c 'mount --bind "$id" /etc/machine-id && exec /bin/sh -c "$SSH_ORIGINAL_COMMAND"'
`;

/** `listen`: 0.0.0.0 makes every address of 127.0.0.0/8 a host. */
export const startSshd = async (listen = '127.0.0.1'): Promise<Sshd> => {
  const dir = mkdtempSync(join(tmpdir(), 'kplay-bench-'));
  for (const directory of ['/run/sshd', join(dir, 'machines')]) mkdirSync(directory, { recursive: true });
  const port = await freePort();
  const [hostKey, keyFile, knownHostsFile] = ['host', 'user', 'known_hosts'].map(name => join(dir, name)) as [string, string, string];
  writeFileSync(knownHostsFile, `[127.*]:* ${keygen(hostKey)}\n`);
  writeFileSync(join(dir, 'authorized_keys'), `${keygen(keyFile)}\n`);
  const machine = join(dir, 'machine');
  writeFileSync(machine, MACHINE.replace('DIR', dir));
  chmodSync(machine, 0o755);
  writeFileSync(join(dir, 'sshd_config'), configOf(dir, listen, port, machine));
  const groups = await cgroupsFor(basename(dir));
  await makeCgroups(groups);
  const child = spawn('/usr/sbin/sshd', ['-D', '-e', '-f', join(dir, 'sshd_config')], { stdio: ['ignore', 'ignore', 'pipe'] });
  // Before the first login, so that all child processes inherit the cgroups.
  for (const group of groups) writeFileSync(join(group, 'cgroup.procs'), String(child.pid));
  await listening(child);
  return {
    dir,
    port,
    keyFile,
    knownHostsFile,
    inventory(hosts) {
      const file = join(dir, 'hosts');
      writeFileSync(file, inventoryOf(hosts, port, keyFile, knownHostsFile));
      return file;
    },
    cpu: () => cpuOf(groups),
    async stop() {
      const gone = new Promise(resolve => child.once('exit', resolve));
      child.kill();
      await gone;
      if (groups.length > 0) await removeCgroups(groups);
      rmSync(dir, { recursive: true, force: true });
    },
  };
};

/** HOME is changed so that no .bashrc adds to the measured time. */
const configOf = (dir: string, listen: string, port: number, machine: string): string => `Port ${port}
ListenAddress ${listen}
HostKey ${dir}/host
PidFile ${dir}/pid
AuthorizedKeysFile ${dir}/authorized_keys
StrictModes no
UsePAM no
PasswordAuthentication no
KbdInteractiveAuthentication no
MaxStartups 10000
Subsystem sftp /usr/lib/openssh/sftp-server
ForceCommand ${machine}
SetEnv HOME=${dir}
`;

const inventoryOf = (hosts: readonly Endpoint[], port: number, keyFile: string, knownHostsFile: string): string =>
  `[fleet]
${hosts.map(({ name, address, port: own = port }) => `${name} ansible_host=${address} ansible_port=${own}`).join('\n')}
[fleet:vars]
ansible_user=root
ansible_ssh_private_key_file=${keyFile}
ansible_ssh_common_args='-F none -o UserKnownHostsFile=${knownHostsFile} -o IdentitiesOnly=yes'
ansible_python_interpreter=/usr/bin/python3
`;

const cpuOf = (groups: readonly string[]): number => {
  const stats = groups.map(group => join(group, 'cpu.stat')).filter(existsSync);
  const used = stats.flatMap(stat => (/^usage_usec (\d+)$/m.exec(readFileSync(stat, 'utf8')) ?? []).slice(1));
  return used.length === 0 ? NaN : Number(used[0]) / 1e6;
};

const listening = (child: ChildProcess): Promise<void> =>
  new Promise((resolve, reject) => {
    let log = '';
    child.stderr?.on('data', (chunk: Buffer) => {
      if (log.length < 65_536) log += chunk.toString();
      if (log.includes('Server listening')) resolve();
    });
    child.once('exit', code => reject(new Error(`sshd exited with ${code}: ${log}`)));
  });

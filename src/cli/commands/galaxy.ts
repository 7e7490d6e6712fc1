import { KplayError } from '../../model/errors.ts';
import { loadConfig } from '../../app/settings/config.ts';
import { listenForInterruption } from '../../app/signals.ts';
import { useProxy } from '../../app/proxy.ts';
import type { System } from '../../app/system.ts';
import { type InstallFlags, installRequirements, type Kind } from '../../app/galaxy/install.ts';
import { installedContent } from '../../app/galaxy/list.ts';

/** `kplay galaxy install`, of one kind or both. */
export const installFromGalaxy = async (
  names: readonly string[],
  kind: Kind | undefined,
  flags: InstallFlags,
  system: System,
): Promise<number> => {
  const file = flags.requirements ?? flags.roleFile;
  if ((names.length === 0) === (file === undefined))
    throw new KplayError('E_USAGE', 'specify either the names to install or a requirements file with -r');
  const config = await loadConfig(system.cwd, system.env);
  const { signal, dispose } = listenForInterruption(system.signals, () => undefined, system.stdout);
  useProxy(system);
  try {
    const print = (line: string): void => void system.stdout.write(`${line}\n`);
    const warn = (message: string): void => void system.stderr.write(`[WARNING]: ${message}\n`);
    await installRequirements({ names, file, kind, flags, config }, system, { print, warn, signal });
    return 0;
  } finally {
    dispose();
  }
};

/** `kplay galaxy list`, in the format that ansible-galaxy uses for roles. */
export const listInstalled = async (
  name: string | undefined,
  kind: Kind | undefined,
  path: string | undefined,
  system: System,
): Promise<number> => {
  const places = installedContent(await loadConfig(system.cwd, system.env), kind, path);
  const found = places
    .map(({ directory, all }) => ({ directory, listed: all.filter(one => name === undefined || one.name === name) }))
    .filter(({ listed }) => listed.length > 0);
  for (const { directory, listed } of found)
    system.stdout.write(`# ${directory}\n${listed.map(one => `- ${one.name}, ${one.version ?? '(unknown version)'}\n`).join('')}`);
  if (found.length > 0) return 0;
  const searched = places.map(({ directory }) => directory).join(', ');
  system.stderr.write(`[WARNING]: ${name === undefined ? 'nothing is' : `${name} is not`} installed in ${searched}\n`);
  return name === undefined ? 0 : 1;
};

import type { Changes } from '../../model/module.ts';
import { dig, type Inspected } from '../../hosts/probes/docker.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { type Create, type Drift, idOf } from './container.ts';
import { formatLine, type RunLine } from './run-line.ts';
import { ambiguousNames, bytes } from './values.ts';

/** The docker commands that give a container the options of a `docker run` line. */

/** Docker changes these in a running container (docker-update(1)). */
const LIVE_OPTIONS = [
  '--restart',
  '--memory',
  '--memory-reservation',
  '--memory-swap',
  '--cpus',
  '--cpu-shares',
  '--cpuset-cpus',
  '--cpuset-mems',
];

/** docker gives a new container twice its memory with swap, and no update may leave less than the memory. */
export const swapFor = (memory: number, found: Inspected): number | undefined => {
  const swap = Number(dig(found, 'HostConfig', 'MemorySwap'));
  return swap > 0 && swap < memory ? 2 * memory : undefined;
};

/** An update cannot remove an option. */
export const updatesFor = ({ options }: RunLine, found: Inspected, changes: Changes): Drift['updates'] => {
  const keys = changes.map(({ key }) => key);
  if (!keys.every(key => LIVE_OPTIONS.includes(key) && options.has(key))) return undefined;
  const valueOf = (option: string): string => options.get(option)?.at(-1) ?? '';
  const swap = keys.includes('--memory') && !options.has('--memory-swap') ? swapFor(bytes(valueOf('--memory')), found) : undefined;
  const words = [...keys.map(key => `${key}=${valueOf(key)}`), ...(swap === undefined ? [] : [`--memory-swap=${swap}`])];
  return words.length === 0 ? [] : [sh`docker update ${words} ${idOf(found)} >/dev/null`];
};

export const createFrom =
  (line: RunLine): Create =>
  (name, image, start) => {
    const words = formatLine({ ...line, image, options: new Map([...line.options, ['--name', [name]]]) });
    return {
      script: sh`docker ${start ? ['run', '--detach=true', ...words] : ['create', ...words]}`,
      isAutoRemoved: words.includes('--rm=true'),
      requiredNames: ambiguousNames(line.options),
    };
  };

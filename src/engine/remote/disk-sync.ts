import { posix } from 'node:path';
import { raw, sh } from '../../hosts/shell/sh.ts';
import { KplayError } from '../../model/errors.ts';
import type { Step } from '../../model/module.ts';
import type { Response } from '../../model/session.ts';
import type { RunIo } from '../options.ts';
import { becomeKey, type ExecutionContext, type Targets, type UnsyncedWrite } from './targets.ts';

export const recordWrites = ({ become, target }: ExecutionContext, steps: readonly Step[]): void => {
  const { unsynced } = target.machine;
  const accounts = steps.map(({ account }) => account);
  // A removed account can no longer sync its files, so the user who removed it does.
  unsynced.push(...unsynced.splice(0).map(write => (write.become && accounts.includes(write.become.user) ? { ...write, become } : write)));
  const paths = steps.every(({ writes }) => writes) ? steps.flatMap(({ writes = [] }) => writes) : undefined;
  if (paths?.length !== 0) unsynced.push({ become, paths });
};

/** A disk that takes longer is overloaded or has failed. */
const LIMIT_MS = 60_000;

/**
 * Syncs each file system of the machine's own disks. A plain sync(1), all that coreutils before 8.24 has, would also wait for a file server
 * that is gone. ZFS file systems have no device in /proc/mounts.
 */
const DISKS = `disks() {
known=
set --
while read -r from at type _; do
case "$from $type $at" in /dev/* | *' zfs '* | *' /') ;; *) continue ;; esac
case " $known " in *" $from "*) continue ;; esac
at=$(printf %b "$at")
[ -r "$at" ] || continue
known="$known $from"
set -- "$@" "$at"
done </proc/mounts
sync -f -- "$@" || case $(sync --help 2>&1) in *-f*) false ;; *) sync ;; esac
}`;

/** Syncs files and their directories; for a removed file, only the directory. Falls back to whole disks if a file cannot be synced. */
const syncing = (paths: readonly string[]): string => sh`${raw(DISKS)}
set --
for path in ${paths}; do [ ! -e "$path" ] || set -- "$@" "$path"; done
[ $# = 0 ] || sync -- "$@" 2>/dev/null || disks`;

/**
 * Up to this many paths are synced individually, which does not wait for other programs' writes. More would take longer than the whole
 * disk.
 */
const FEW = 20;

const scriptFor = (all: readonly UnsyncedWrite[]): string => {
  const paths = all.flatMap(({ paths = [] }) => paths);
  const names = [...new Set([...paths, ...paths.map(path => posix.dirname(path))])];
  return all.every(({ paths }) => paths) && names.length <= FEW ? syncing(names) : `${DISKS}\ndisks`;
};

interface Syncing {
  readonly targets: Targets;
  readonly io: Pick<RunIo, 'signal' | 'emit'>;
}

/**
 * Resolves when everything written on one host, or on all machines, is on disk. Takes one request per machine with writes. An error is only
 * a warning.
 */
export const syncDisks = async ({ targets, io: { signal, emit } }: Syncing, host?: string): Promise<void> => {
  if (signal.aborted) return;
  const sync = async (name: string, work: Promise<Response>): Promise<void> => {
    const why = await work.then(
      ({ rc, stderr }) => (rc === 0 ? undefined : stderr.toString().trim()),
      (error: unknown) => {
        if (error instanceof KplayError) return error.message;
        throw error;
      },
    );
    if (why !== undefined) emit({ type: 'warning', message: `${name}: sync failed, changes may not be on disk: ${why}` });
  };
  const syncs = targets.unsynced(host).flatMap(({ machine, connection, address }) =>
    [...Map.groupBy(machine.unsynced.splice(0), ({ become }) => becomeKey(become)).values()].map(all => {
      const { become } = all[0]!;
      return sync(address.name, connection.run({ script: scriptFor(all), timeoutMs: LIMIT_MS, signal, ...(become && { become }) }));
    }),
  );
  await Promise.all(syncs);
};

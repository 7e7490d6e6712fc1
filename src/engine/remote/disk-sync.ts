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
  // An account that was removed can sync nothing any more: who removed it does.
  unsynced.push(...unsynced.splice(0).map(write => (write.become && accounts.includes(write.become.user) ? { ...write, become } : write)));
  const paths = steps.every(({ writes }) => writes) ? steps.flatMap(({ writes = [] }) => writes) : undefined;
  if (paths?.length !== 0) unsynced.push({ become, paths });
};

/** A disk that takes longer is busy with something else, or gone. */
const LIMIT_MS = 60_000;

/**
 * Syncs each file system of the machine's own disks. A plain sync(1), all that coreutils before 8.24 has, would also wait for a file server that is gone.
 * ZFS file systems have no device in /proc/mounts.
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

/** Syncs files and their folders: of a removed file, the folder. Where one file cannot be synced by itself, its whole disk is. */
const syncing = (paths: readonly string[]): string => sh`${raw(DISKS)}
set --
for path in ${paths}; do [ ! -e "$path" ] || set -- "$@" "$path"; done
[ $# = 0 ] || sync -- "$@" 2>/dev/null || disks`;

/** Up to here files are synced one by one, which does not wait for other programs' writes; more would take longer than the whole disk. */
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
 * Returns when everything written on a host, or on all machines of the run, is on their disks. Takes one request a machine, and none where nothing was written.
 * An error is a warning and fails no task.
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
    if (why !== undefined) emit({ type: 'warning', message: `${name}: changes may not be on disk yet, because sync failed: ${why}` });
  };
  const syncs = targets.unsynced(host).flatMap(({ machine, connection, address }) =>
    [...Map.groupBy(machine.unsynced.splice(0), ({ become }) => becomeKey(become)).values()].map(all => {
      const { become } = all[0]!;
      return sync(address.name, connection.run({ script: scriptFor(all), timeoutMs: LIMIT_MS, signal, ...(become && { become }) }));
    }),
  );
  await Promise.all(syncs);
};

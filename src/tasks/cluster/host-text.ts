import { hash } from 'node:crypto';
import { posix } from 'node:path';
import type { Step } from '../../model/module.ts';
import type { Node } from '../../hosts/probes/stat.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { atomicWrite } from '../files/atomic-write.ts';
import type { Precondition } from '../files/precondition.ts';

export interface HostText {
  readonly path: string;
  readonly text: string;
  readonly precondition: Precondition;
  readonly isPrivate?: boolean;
  readonly backup?: boolean;
  readonly oldFile?: Node | undefined;
}

/** Steps that write a text file, and create its directory. */
export const writeSteps = ({ path, text, precondition, isPrivate = false, backup = false, oldFile }: HostText): readonly Step[] => {
  const from = Buffer.from(text);
  const directory = posix.dirname(path);
  const attributes = isPrivate ? { bits: 0o600 } : {};
  return [
    { script: sh`umask 022; mkdir -p -- ${directory}`, writes: [directory] },
    atomicWrite({
      path,
      from,
      sizeBytes: from.length,
      sha256: hash('sha256', from),
      precondition,
      oldFile,
      attributes,
      bits: 0o644,
      backup,
    }),
  ];
};

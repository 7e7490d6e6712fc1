import { hash } from 'node:crypto';
import { posix } from 'node:path';
import type { Step } from '../../model/module.ts';
import type { Node } from '../../probes/stat.ts';
import { sh } from '../../shell/sh.ts';
import { atomicWrite } from '../files/atomic-write.ts';

export interface HostText {
  readonly path: string;
  readonly text: string;
  readonly isPrivate?: boolean;
  readonly backup?: boolean;
  readonly oldFile?: Node | undefined;
}

/** Steps that write a text file, and create its directory. */
export const writeSteps = ({ path, text, isPrivate = false, backup = false, oldFile }: HostText): readonly Step[] => {
  const from = Buffer.from(text);
  const directory = posix.dirname(path);
  const attributes = isPrivate ? { bits: 0o600 } : {};
  return [
    { script: sh`umask 022; mkdir -p -- ${directory}`, writes: [directory] },
    atomicWrite({ path, from, sizeBytes: from.length, sha256: hash('sha256', from), oldFile, attributes, bits: 0o644, backup }),
  ];
};

export const removeStep = (path: string): Step => ({ script: sh`rm -f -- ${path}`, writes: [path] });

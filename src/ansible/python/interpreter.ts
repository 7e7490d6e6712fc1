import { spawnSync } from 'node:child_process';
import { closeSync, openSync, readSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { isExecutable } from '../../model/program.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/** Enough for the lines that say what runs a script. */
const HEAD_BYTES = 1024;

/**
 * The Pythons that may have ansible-core, the likeliest first: those that run the programs `ansible` and `ansible-playbook` on PATH (the first may be a wrapper
 * of something else), then `python3`, then the one that Ansible is told to use on hosts.
 */
export function* pythonsOf(env: Environment): Generator<string> {
  const directories = (env['PATH'] ?? '').split(delimiter);
  for (const name of ['ansible', 'ansible-playbook']) {
    for (const script of directories.map(directory => join(directory, name)).filter(isExecutable)) {
      const python = shebangInterpreter(headOf(script)) ?? toldBy(script, env);
      if (python !== undefined) yield python;
    }
  }
  yield* directories.map(directory => join(directory, 'python3')).filter(isExecutable);
  const forHosts = env['ANSIBLE_PYTHON_INTERPRETER'];
  if (forHosts?.startsWith('/')) yield forHosts;
}

export const headOf = (path: string): string => {
  const [file, head] = [openSync(path, 'r'), Buffer.alloc(HEAD_BYTES)];
  try {
    return head.toString('utf8', 0, readSync(file, head));
  } finally {
    closeSync(file);
  }
};
/** `#!/usr/bin/python3 -s`; where the path is too long for that, pip writes `#!/bin/sh` and `'''exec' "/long path/python" "$0" "$@"`. */
export const shebangInterpreter = (head: string): string | undefined => {
  const [, direct, quoted, bare] = /^#!\s*(\/\S*python[\d.]*)\s|^#!.*\n'''exec' (?:"([^"\n]+)"|(\S+)) /.exec(head) ?? [];
  return direct ?? quoted ?? bare;
};
/** What `ansible --version` says of itself: behind the programs of pyenv and its like there may be any Python. */
const toldBy = (script: string, env: Environment): string | undefined => {
  const { stdout } = spawnSync(script, ['--version'], { env, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
  return /python version = .*\((\/[^()]+)\)\s*$/m.exec(stdout ?? '')?.[1];
};

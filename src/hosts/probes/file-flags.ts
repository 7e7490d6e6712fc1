import type { ProbeKind } from '../../model/probe.ts';
import { textFromBytes } from '../../model/text/bytes-as-text.ts';
import { shellPath } from '../shell/path.ts';
import { raw, type Sh, sh } from '../shell/sh.ts';

/** A probe that parses what one command prints for each path. A command that fails has printed nothing. */
const outputOf = <Seen>(name: string, command: (path: Sh) => string, parse: (output: string) => Seen): ProbeKind<Seen> => ({
  name,
  looksAt: 'host',
  script: subjects => subjects.map(subject => sh`${raw(command(shellPath(subject)))} 2>/dev/null; printf '\0'`).join('\n'),
  parse: (stdout, subjects) => {
    const answers = textFromBytes(stdout).split('\0');
    return subjects.map((_, i) => parse(answers[i] ?? ''));
  },
});

const lettersOf = (line: string): string => line.split(' ', 1)[0]!.replaceAll('-', '').trim();

/** Flags of a file as lsattr(1) names them by letters; empty where there are none, or the file system knows none. */
export const fileFlags = outputOf('file flags', path => sh`lsattr -d -- ${path}`, lettersOf);

/** The same for everything below a directory, by the paths that the probe `tree` reports. */
export const treeFlags = outputOf<ReadonlyMap<string, string>>(
  'file flags of a tree',
  path => sh`d=${path}; find "${raw('${d%/}')}/" ! -type l -exec lsattr -d -- {} +`,
  output => new Map(output.split('\n').map(line => [line.replace(/^\S* +/, ''), lettersOf(line)])),
);

/** The SELinux context that the policy assigns to a path; empty without SELinux. */
export const defaultContext = outputOf(
  'default SELinux context',
  path => sh`matchpathcon -n -- ${path}`,
  output => (output.includes(':') ? output.trim() : ''),
);

import { KplayError } from '../../model/errors.ts';
import type { Probe, ProbeKind } from '../../model/probe.ts';
import { raw, sh } from '../../hosts/shell/sh.ts';
import type { Installed } from './needs.ts';
import { type Architecture, MACHINES } from './table.ts';

/** A probe whose script prints text without NUL bytes for each subject. */
const textProbe = <Seen>(name: string, script: (subject: string) => string, parse: (text: string) => Seen): ProbeKind<Seen> => ({
  name,
  looksAt: 'host',
  script: subjects => subjects.map(subject => sh`(${raw(script(subject))}) 2>/dev/null </dev/null; printf '\0'`).join('\n'),
  parse(stdout, subjects) {
    const answers = stdout.toString().split('\0').slice(0, -1);
    return subjects.map((_, i) =>
      answers[i] === undefined ? new KplayError('E_PROBE', `the ${name} probe was interrupted`) : parse(answers[i]),
    );
  },
});
const linesOf = (text: string): readonly string[] => text.split('\n').filter(Boolean);

export const architectureOf = (machine: string): Architecture => {
  const architecture = MACHINES[machine];
  if (architecture === undefined)
    throw new KplayError('E_STATE', `the CPU architecture ${machine} is not supported`, { hint: 'use x86_64 or aarch64 hosts' });
  return architecture;
};

export const machine: Probe<string> = {
  kind: textProbe(
    'machine',
    () => 'uname -m',
    text => text.trim(),
  ),
  subject: '',
};

/** Shell text that defines `k8s_ctr`: ctr for the kubelet's namespace. sudo's PATH may lack /usr/local/bin. */
export const ctrFunction = (binDirectory: string): string => sh`PATH=${binDirectory}:$PATH
k8s_ctr() { ctr --namespace k8s.io "$@"; }`;
/** Prints a header and the image's line: name, media type, digest, size, platforms, labels. */
export const listImage = (name: string): string => sh`k8s_ctr images list ${`name=="${name}"`}`;

export const PINNED_LABEL = 'io.cri-containerd.pinned=pinned';
export interface LocalImage {
  readonly digest: string;
  readonly isPinned: boolean;
}

const localImageKind = textProbe(
  'containerd image',
  subject => {
    const [binDirectory, name] = JSON.parse(subject) as [string, string];
    return `${ctrFunction(binDirectory)}\n${listImage(name)}`;
  },
  (text): LocalImage | undefined => {
    const [, , digest, ...rest] = linesOf(text)[1]?.trim().split(/\s+/) ?? [];
    return digest === undefined ? undefined : { digest, isPinned: rest.join(',').split(',').includes(PINNED_LABEL) };
  },
);
/** Undefined also where containerd is not installed yet. */
export const localImage = (binDirectory: string, name: string): Probe<LocalImage | undefined> => ({
  kind: localImageKind,
  subject: JSON.stringify([binDirectory, name]),
});

const installedKind = textProbe(
  'installed artifacts',
  subject => {
    const [binDirectory, directory] = JSON.parse(subject) as [string, string];
    return sh`${raw(ctrFunction(binDirectory))}
ls -- ${directory}; echo /; k8s_ctr images list --quiet`;
  },
  (text): Installed => {
    const lines = linesOf(text);
    return { directories: lines.slice(0, lines.indexOf('/')), images: lines.slice(lines.indexOf('/') + 1) };
  },
);
export const installed = (binDirectory: string, directory: string): Probe<Installed> => ({
  kind: installedKind,
  subject: JSON.stringify([binDirectory, directory]),
});

const hostsFilesKind = textProbe(
  'hosts.toml files',
  directory => sh`cd -- ${directory} && for file in */hosts.toml; do
  [ -f "$file" ] || continue
  printf '%s %s %s\n' "$(dirname -- "$file")" "$(sha256sum <"$file" | cut -c 1-64)" "$(head -n 1 -- "$file" | cut -c 1-40)"
done`,
  (text): readonly LocalHostsFile[] =>
    linesOf(text).map(line => {
      const [directory = '', sha256 = '', ...words] = line.split(' ');
      return { directory, sha256, firstLine: words.join(' ') };
    }),
);
export interface LocalHostsFile {
  readonly directory: string;
  readonly sha256: string;
  readonly firstLine: string;
}
export const localHostsFiles = (directory: string): Probe<readonly LocalHostsFile[]> => ({ kind: hostsFilesKind, subject: directory });

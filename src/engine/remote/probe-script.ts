import { randomBytes } from 'node:crypto';
import { KplayError } from '../../model/errors.ts';
import type { Probe, ProbeKind } from '../../model/probe.ts';

/** One shell script that runs many probes, a section for each kind, and the parser of its output. */
export interface ProbeScript {
  readonly script: string;
  read(stdout: Buffer): ReadonlyMap<Probe, unknown>;
}

/** Equal probes run once. */
export const probeScript = (probes: readonly Probe[]): ProbeScript => {
  const mark = `kplay:${randomBytes(12).toString('hex')}:`;
  const kinds = new Map<ProbeKind, Set<string>>();
  for (const { kind, subject } of probes) {
    const subjects = kinds.get(kind);
    if (subjects) subjects.add(subject);
    else kinds.set(kind, new Set([subject]));
  }
  // Kinds that run in the script's own shell go last, so that they affect no other.
  const sections = [...kinds]
    .map(([kind, subjects]) => ({ kind, subjects: [...subjects] }))
    .toSorted(({ kind: one }, { kind: other }) => Number(one.sharesShell ?? false) - Number(other.sharesShell ?? false));
  const ended = `printf "\\n%s%s\\n" ${mark} "$?"`;
  const scripts = sections.map(({ kind, subjects }) => ({ text: kind.script(subjects), shares: kind.sharesShell ?? false }));
  // The last section needs no subshell: the trap prints its status when the shell ends. A shell that is killed must not look complete, and
  // bash runs the EXIT trap then, too.
  const script = [
    ...scripts.slice(0, -1).map(each => (each.shares ? `${each.text}\n${ended}` : `(\n${each.text}\n)\n${ended}`)),
    `trap '${ended}; exit 0' EXIT; trap 'exit 143' HUP INT TERM`,
    scripts.at(-1)?.text,
  ].join('\n');
  return {
    script,
    read(stdout) {
      const results = new Map<ProbeKind, Map<string, unknown>>();
      let from = 0;
      for (const { kind, subjects } of sections) {
        const end = stdout.indexOf(`\n${mark}`, from);
        if (end < 0)
          throw new KplayError('E_PROBE', `the remote shell exited during the ${kind.name} probe`, {
            ...printed(kind, stdout.subarray(from)),
          });
        const lineEnd = stdout.indexOf('\n', end + 1);
        const rc = stdout.subarray(end + 1 + mark.length, lineEnd).toString();
        results.set(kind, section(kind, subjects, stdout.subarray(from, end), rc));
        from = lineEnd + 1;
      }
      return new Map(probes.map(probe => [probe, results.get(probe.kind)!.get(probe.subject)]));
    },
  };
};

const section = (kind: ProbeKind, subjects: readonly string[], text: Buffer, rc: string): Map<string, unknown> => {
  if (rc !== '0') {
    const error = new KplayError('E_PROBE', `the ${kind.name} probe failed with exit status ${rc}`, printed(kind, text));
    return new Map(subjects.map(subject => [subject, error]));
  }
  const seen = kind.parse(text, subjects);
  return new Map(subjects.map((subject, index) => [subject, seen[index]]));
};

/** The part of the output that an error may show. */
const printed = ({ secret }: ProbeKind, text: Buffer): { detail?: string } => (secret === true ? {} : { detail: text.toString() });

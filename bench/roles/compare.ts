/** One tool's output in its two runs, and the host's state afterwards: one line per file, package and unit (state.sh). */
export interface Trial {
  readonly first: string;
  readonly second: string;
  readonly state: string;
}

/** Each task with its statuses, and the recap. Task results are compared by `test/oracle`. */
const tasksIn = (output: string): readonly string[] =>
  output.split(/\n(?=(?:PLAY|TASK|RUNNING HANDLER) )/).map(task =>
    task
      .split('\n')
      .filter(line => /^(?:TASK|RUNNING HANDLER|ok|changed|skipping|included|fatal|failed|\.\.\.ignoring|\S+ +: ok=)/.test(line))
      .map(line => line.replace(/ => \{.*/, '').trimEnd())
      .join('\n'),
  );
/** kplay prints no banner for `meta` tasks. They do not count in the recap, so the recap still reveals a missing real task. */
const withoutMeta = (theirs: readonly string[], ours: readonly string[]): readonly string[] => {
  let at = 0;
  return theirs.filter(task => {
    const isMeta = task !== ours[at] && /^TASK.*(?:\nskipping: \S+)?$/.test(task);
    if (!isMeta) at++;
    return !isMeta;
  });
};

/** Lines that only Ansible (`-`) or only kplay (`+`) has. */
const diff = (theirs: readonly string[], ours: readonly string[]): readonly string[] => [
  ...theirs.filter(line => !ours.includes(line)).map(line => `-${line}`),
  ...ours.filter(line => !theirs.includes(line)).map(line => `+${line}`),
];
const numbered = (lines: readonly string[], run: string): readonly string[] => lines.map((line, at) => `${run} ${at} ${line}`);

const linesOf = (kind: string, state: string): readonly string[] =>
  state
    .split('\n')
    .filter(line => line.startsWith(`${kind} `))
    // A backup file's name contains a timestamp.
    .map(line => line.replace(/(?:\.\d+)?\.\d{4}-\d\d-\d\d[@T][\d:]{8}[~Z]/, '.TIME'));
const inRecap = (output: string, name: string): number => Number(new RegExp(`^\\S+ +: .*\\b${name}=(\\d+)`, 'm').exec(output)?.[1] ?? NaN);

export interface Compared {
  /** Tasks of Ansible's first run that were not skipped, and those among them that changed something or failed. */
  readonly ran: number;
  readonly changed: number;
  readonly failed: number;
  /** Changed tasks in the second run. */
  readonly changedAgain: readonly [ansible: number, kplay: number];
  readonly differences: Readonly<Record<'statuses' | 'files' | 'packages' | 'units', readonly string[]>>;
}

/** `isEquivalent` decides whether to ignore a content difference in a file that both hosts have. */
export const compare = (ansible: Trial, kplay: Trial, isEquivalent: (path: string) => boolean): Compared => {
  const statuses = (['first', 'second'] as const).flatMap(run => {
    const ours = tasksIn(kplay[run]);
    return diff(numbered(withoutMeta(tasksIn(ansible[run]), ours), run), numbered(ours, run));
  });
  const differing = (kind: string): readonly string[] => diff(linesOf(kind, ansible.state), linesOf(kind, kplay.state));
  const isIgnored = (line: string): boolean => / [0-9a-f]{64}$/.test(line) && isEquivalent(line.split(' ')[1]!);
  return {
    ran: inRecap(ansible.first, 'ok') + inRecap(ansible.first, 'failed'),
    changed: inRecap(ansible.first, 'changed'),
    failed: inRecap(ansible.first, 'failed'),
    changedAgain: [inRecap(ansible.second, 'changed'), inRecap(kplay.second, 'changed')],
    differences: {
      statuses,
      files: differing('file').filter(line => !isIgnored(line)),
      packages: differing('package'),
      units: differing('unit'),
    },
  };
};

/** A cell of the table: how many tasks, files, packages or units differ. */
export const cell = (lines: readonly string[]): string => {
  const subjects = new Set(lines.map(line => line.slice(1).split(' ').slice(0, 2).join(' ')));
  return subjects.size === 0 ? 'same' : `**${subjects.size} differ**`;
};

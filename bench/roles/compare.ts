/** What one tool said in its two runs, and what it left: a line for each file, package and unit of the host (state.sh). */
export interface Trial {
  readonly first: string;
  readonly second: string;
  readonly left: string;
}

/** Each task with its statuses, and the recap. What the tasks returned is compared by `test/oracle`. */
const tasksIn = (output: string): readonly string[] =>
  output.split(/\n(?=(?:PLAY|TASK|RUNNING HANDLER) )/).map(task =>
    task
      .split('\n')
      .filter(line => /^(?:TASK|RUNNING HANDLER|ok|changed|skipping|included|fatal|failed|\.\.\.ignoring|\S+ +: ok=)/.test(line))
      .map(line => line.replace(/ => \{.*/, '').trimEnd())
      .join('\n'),
  );
/** kplay does not announce `meta` tasks. They are in no recap, so a real task that is missing shows there. */
const withoutMeta = (theirs: readonly string[], ours: readonly string[]): readonly string[] => {
  let at = 0;
  return theirs.filter(task => {
    const isMeta = task !== ours[at] && /^TASK.*(?:\nskipping: \S+)?$/.test(task);
    if (!isMeta) at++;
    return !isMeta;
  });
};

/** Lines that only one of them has: with `-` Ansible's, with `+` kplay's. */
const unlike = (theirs: readonly string[], ours: readonly string[]): readonly string[] => [
  ...theirs.filter(line => !ours.includes(line)).map(line => `-${line}`),
  ...ours.filter(line => !theirs.includes(line)).map(line => `+${line}`),
];
const numbered = (lines: readonly string[], run: string): readonly string[] => lines.map((line, at) => `${run} ${at} ${line}`);

const linesOf = (kind: string, left: string): readonly string[] =>
  left
    .split('\n')
    .filter(line => line.startsWith(`${kind} `))
    // A backup has the moment in its name.
    .map(line => line.replace(/(?:\.\d+)?\.\d{4}-\d\d-\d\d[@T][\d:]{8}[~Z]/, '.TIME'));
const inRecap = (output: string, name: string): number => Number(new RegExp(`^\\S+ +: .*\\b${name}=(\\d+)`, 'm').exec(output)?.[1] ?? NaN);

export interface Compared {
  /** Tasks of Ansible's first run that were not skipped, and those among them that changed something or failed. */
  readonly ran: number;
  readonly changed: number;
  readonly failed: number;
  /** What the second run changed. */
  readonly again: readonly [ansible: number, kplay: number];
  readonly differences: Readonly<Record<'statuses' | 'files' | 'packages' | 'units', readonly string[]>>;
}

/** `isAlike` says of a file that both have, with other contents, whether that is no difference. */
export const compare = (ansible: Trial, kplay: Trial, isAlike: (path: string) => boolean): Compared => {
  const statuses = (['first', 'second'] as const).flatMap(run => {
    const ours = tasksIn(kplay[run]);
    return unlike(numbered(withoutMeta(tasksIn(ansible[run]), ours), run), numbered(ours, run));
  });
  const left = (kind: string): readonly string[] => unlike(linesOf(kind, ansible.left), linesOf(kind, kplay.left));
  const isNothing = (line: string): boolean => / [0-9a-f]{64}$/.test(line) && isAlike(line.split(' ')[1]!);
  return {
    ran: inRecap(ansible.first, 'ok') + inRecap(ansible.first, 'failed'),
    changed: inRecap(ansible.first, 'changed'),
    failed: inRecap(ansible.first, 'failed'),
    again: [inRecap(ansible.second, 'changed'), inRecap(kplay.second, 'changed')],
    differences: {
      statuses,
      files: left('file').filter(line => !isNothing(line)),
      packages: left('package'),
      units: left('unit'),
    },
  };
};

/** A cell of the table: how many tasks, files, packages or units differ. */
export const cell = (lines: readonly string[]): string => {
  const subjects = new Set(lines.map(line => line.slice(1).split(' ').slice(0, 2).join(' ')));
  return subjects.size === 0 ? 'same' : `**${subjects.size} differ**`;
};

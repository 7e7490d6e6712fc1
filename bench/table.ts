/** The runs of one tool in one case. */
export interface Row {
  readonly tool: string;
  readonly seconds: readonly number[];
  /** The 1-minute load average at the start of each run. */
  readonly load: readonly number[];
  /** Changed tasks in the last run, summed over all hosts. */
  readonly changed?: number;
  /** `same` if the tool left the same files on the hosts as kplay. */
  readonly files?: string;
}

/** One workload, measured with each tool. */
export interface Case {
  readonly title: string;
  readonly rows: readonly Row[];
  /** How long the playbook's own commands take on the hosts, with any tool; 0 if it has none. */
  readonly commandsSeconds: number;
}

export const FORKS = 20;
/** The names of the rows. */
export const TOOLS = {
  kplay: 'kplay',
  persistent: 'kplay, persistent connections',
  ansible: `ansible, ${FORKS} forks`,
  mitogen: 'mitogen',
  pyinfra: 'pyinfra',
  /** Also the prefix of its variants. */
  baseline: 'ssh2 baseline',
} as const;

export const isBaseline = ({ tool }: Row): boolean => tool.startsWith(TOOLS.baseline);

export const median = (values: readonly number[]): number => {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[middle]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
};

export const times = (ratio: number): string => `${ratio.toFixed(ratio < 10 ? 1 : 0)} ×`;

/** One line of a Markdown table. */
export const row = (cells: readonly (string | number)[]): string => `| ${cells.join(' | ')} |`;

type Column = readonly [name: string, cell: (row: Row) => string];

/** A row's median without the playbook's own commands, which the baseline does not run. */
export const netSeconds = ({ commandsSeconds }: Case, of: Row): number => median(of.seconds) - (isBaseline(of) ? 0 : commandsSeconds);

const columnsOf = (of: Case): readonly Column[] => {
  const { rows, commandsSeconds } = of;
  const seconds = (value: number): string => value.toFixed(2);
  const ratioTo = (name: string): Column[1] => {
    const base = rows.find(({ tool }) => tool === name);
    return each => (base && each !== base ? times(netSeconds(of, each) / netSeconds(of, base)) : '');
  };
  return [
    ['tool', each => each.tool],
    ['runs', each => String(each.seconds.length)],
    ['min s', each => seconds(Math.min(...each.seconds))],
    ['median s', each => seconds(median(each.seconds))],
    ['max s', each => seconds(Math.max(...each.seconds))],
    ['without commands s', each => (commandsSeconds > 0 && !isBaseline(each) ? seconds(netSeconds(of, each)) : '')],
    ['load', each => median(each.load).toFixed(1)],
    ['changed', each => String(each.changed ?? '')],
    ['files', each => each.files ?? ''],
    ['vs. kplay', ratioTo(TOOLS.kplay)],
    ['vs. baseline', ratioTo(TOOLS.baseline)],
  ];
};

/** A Markdown table without empty columns. Ratios compare medians, excluding the playbook's own commands. */
export const table = (of: Case): string => {
  const columns = columnsOf(of).filter(([, cell]) => of.rows.some(each => cell(each) !== ''));
  const lines = [
    columns.map(([name]) => name),
    columns.map(([name]) => (name === 'tool' || name === 'files' ? '---' : '---:')),
    ...of.rows.map(each => columns.map(([, cell]) => cell(each))),
  ];
  return lines.map(row).join('\n');
};

/** A case's title and table. */
export const report = (of: Case): string => {
  const { title, commandsSeconds } = of;
  const commands = commandsSeconds === 0 ? [] : [`The playbook's commands take ${commandsSeconds.toFixed(3)} s on the slowest host.`];
  return [`### ${title}`, ...commands, table(of)].join('\n\n');
};

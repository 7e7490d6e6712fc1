/** A read-only POSIX sh script that inspects many subjects, and a pure function that parses its output. */
export interface ProbeKind<Seen = unknown> {
  readonly name: string;
  /**
   * `outside`: something that the host's own tasks do not decide (an API, another host, time passing). Such a probe is never fetched ahead.
   */
  readonly looksAt: 'host' | 'outside';
  /** Its output is never quoted in an error. */
  readonly secret?: boolean;
  /** Its script may run in a shell with others: it does not exit, and changes nothing there that another script could depend on. */
  readonly sharesShell?: true;
  /** Must exit 0 whatever it finds, run in dash and busybox, write nothing to the host and read nothing from stdin. */
  script(subjects: readonly string[]): string;
  /** One entry for each subject, in order; an Error for one that could not be inspected. */
  parse(stdout: Buffer, subjects: readonly string[]): readonly (Seen | Error)[];
  /** A test by which the host can confirm a predicted result. Undefined if there is none. */
  confirm?(subject: string, guess: Seen): Confirmation<Seen> | undefined;
}

/** Shell text that changes nothing and prints nothing. Its functions and variables begin with `kplay_`. */
export interface Confirmation<Seen = unknown> {
  /** Succeeds only if the guess is right, but for what `complete` fills in. */
  readonly test: string;
  /** What `test` calls. */
  readonly functions?: string;
  /** Where `test` adds a line to `$kplay_said`: the whole answer, made of that line. */
  readonly complete?: (line: string) => Seen;
}

/** What to inspect. It is data, not a call, so that the engine can merge, deduplicate and prefetch probes. */
export interface Probe<Seen = unknown> {
  readonly kind: ProbeKind<Seen>;
  readonly subject: string;
}

/** One probe, or nested records and lists of probes. Results come back in the same shape. A probe may be undefined if `Seen` allows it. */
export type Probes<Seen> = Probe<Seen> | (Seen extends undefined ? undefined : Seen extends object ? Several<Seen> : never);
/** A record with arbitrary keys (JSON) is what one probe saw, not several probes. */
type Several<Seen> = string extends keyof Seen ? never : { readonly [Name in keyof Seen]: Probes<Seen[Name]> };

/** Probes of any shape. */
export type ProbeTree = Probe | undefined | readonly ProbeTree[] | { readonly [name: string]: ProbeTree };

export const isProbe = (tree: object): tree is Probe => 'kind' in tree && 'subject' in tree;

export const probesIn = (tree: ProbeTree): readonly Probe[] => {
  const probes: Probe[] = [];
  const collect = (branch: ProbeTree): void => {
    if (branch === undefined) return;
    if (isProbe(branch)) probes.push(branch);
    else Object.values(branch).forEach(collect);
  };
  collect(tree);
  return probes;
};

/** The same shape, with each probe replaced by what `see` returns for it. */
export const mapProbes = (tree: ProbeTree, see: (probe: Probe) => unknown): unknown => {
  if (tree === undefined) return undefined;
  if (isProbe(tree)) return see(tree);
  if (Array.isArray(tree)) return tree.map(branch => mapProbes(branch as ProbeTree, see));
  const seen: Record<string, unknown> = { ...tree };
  for (const name in seen) seen[name] = mapProbes(seen[name] as ProbeTree, see);
  return seen;
};

/** The name of the kind that `uri` and `get_url` define, for plans, which do not import modules. */
export const HTTP_PROBE = 'http';

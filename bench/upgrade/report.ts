/** What is known of one contender. A contender that failed, or that is not measured under load, lacks fields. */
export interface Result {
  /** Seconds. */
  readonly install?: number;
  readonly upgrade?: number;
  readonly requests?: Errors;
  readonly writes?: Errors;
  /** The sum of the components' own start times, in seconds. */
  readonly floor?: number;
}
interface Errors {
  readonly count: number;
  readonly of: number;
}

export type Contender = 'this kplay' | 'other kplay' | 'kubespray';
export type Results = ReadonlyMap<Contender, Result>;

const formatErrors = (errors: Errors | undefined): string | undefined => errors && `${errors.count} of ${errors.of}`;

export const row = (contender: Contender, { install, upgrade, requests, writes }: Result): string => {
  const cells = [install?.toFixed(0), upgrade?.toFixed(0), formatErrors(requests), formatErrors(writes)];
  return `| ${[contender, ...cells].join(' | ')} |`;
};

/** The table, and each ratio of which both times are known, as lines of Markdown. */
export const report = (results: Results): readonly string[] => {
  const own = results.get('this kplay') ?? {};
  const ratios = (contender: Contender, sentence: (ratio: number) => string): readonly string[] =>
    (['install', 'upgrade'] as const).flatMap(step => {
      const [ours, theirs] = [own[step], results.get(contender)?.[step]];
      return ours === undefined || theirs === undefined ? [] : [`- the ${step} ${sentence(ours / theirs)}`];
    });
  return [
    '| | install, s | upgrade, s | failed requests | lost writes |',
    '| --- | ---: | ---: | ---: | ---: |',
    ...[...results].map(([contender, result]) => row(contender, result)),
    '',
    ...ratios('other kplay', ratio => `takes **${ratio.toFixed(2)} ×** the other kplay's time`),
    ...ratios('kubespray', ratio => `is **${(1 / ratio).toFixed(2)} ×** as fast as kubespray's`),
    ...(own.floor === undefined ? [] : [`- the components' own start times add up to ${own.floor.toFixed(0)} s`]),
  ];
};

const RELEASE = /^v?(\d+\.\d+\.\d+(?:-(?:alpha|beta|rc)\.\d+)?)(?:[^\d.].*)?$/;

/**
 * The version in a tag or an image reference, without the `v` and the build suffix: `3.5.16` for `r/etcd:v3.5.16-0`. Undefined if the text
 * contains no MAJOR.MINOR.PATCH version.
 */
export const versionIn = (text: string): string | undefined => RELEASE.exec(text.replace(/@.*$/, '').replace(/^.*:/, ''))?.[1];

const STAGES = ['alpha', 'beta', 'rc', 'release'];

const parse = (text: string): { readonly numbers: readonly number[]; readonly preRelease: readonly number[] } => {
  const [, numbers = '0', stage = 'release', count = '0'] = /(\d+(?:\.\d+)*)(?:-(alpha|beta|rc)\.(\d+))?/.exec(text) ?? [];
  return { numbers: numbers.split('.').map(Number), preRelease: [STAGES.indexOf(stage), Number(count)] };
};

/**
 * Whether `version` is older than `bound`. Prefixes and build suffixes are ignored. The comparison is as precise as the bound: no 3.6.x,
 * not even a pre-release, is before `3.6`.
 */
export const isBefore = (version: string, bound: string): boolean => {
  const [left, right] = [parse(version), parse(bound)];
  const differences = [
    ...right.numbers.map((number, i) => (left.numbers[i] ?? 0) - number),
    ...(right.numbers.length < 3 ? [] : right.preRelease.map((number, i) => left.preRelease[i]! - number)),
  ];
  return (differences.find(difference => difference !== 0) ?? 0) < 0;
};

export const majorOf = (version: string): number => parse(version).numbers[0] ?? 0;
export const minorOf = (version: string): number => parse(version).numbers[1] ?? 0;

import type { SemanticsVersion } from '../../model/semantics.ts';

/** The first release of each package that has the semantics of 2.19. */
const CHANGED_IN: Readonly<Record<'ansible' | 'ansible-core', readonly number[]>> = { ansible: [12], 'ansible-core': [2, 19] };

/** The semantics shared by all versions in a PEP 440 range. Undefined if the range allows both kinds. */
export const semanticsIn = (name: keyof typeof CHANGED_IN, range: string): SemanticsVersion | undefined => {
  const change = CHANGED_IN[name];
  let [mayBeOld, mayBeNew] = [true, true];
  for (const part of range.split(',')) {
    const [, operator = '', version = ''] = /^\s*(===?|~=|[<>]=?)\s*v?(\d+(?:\.\d+)*)/.exec(part) ?? [];
    const numbers = version.split('.').map(Number);
    const isNew = compare(numbers, change) >= 0;
    if (operator.startsWith('>') || operator === '~=' || operator.startsWith('==')) mayBeOld &&= !isNew;
    if (operator.startsWith('==')) mayBeNew &&= isNew;
    // `~=2.18.1` is below 2.19, and `~=2.18` below 3.
    if (operator === '~=') mayBeNew &&= compare([...numbers.slice(0, -2), numbers.at(-2)! + 1], change) > 0;
    if (operator === '<') mayBeNew &&= compare(numbers, change) > 0;
    if (operator === '<=') mayBeNew &&= isNew;
  }
  if (mayBeOld === mayBeNew) return undefined;
  return mayBeNew ? '2.19' : '2.18';
};

const compare = (left: readonly number[], right: readonly number[]): number => {
  for (let index = 0; index < Math.max(left.length, right.length); index++) {
    const difference = (left[index] ?? 0) - (right[index] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
};

import { KplayError } from '../../model/errors.ts';
import { compareVersions } from '../template/version.ts';

type Order = (difference: number) => boolean;
const OPERATORS: Readonly<Record<string, Order>> = {
  '': difference => difference === 0,
  '=': difference => difference === 0,
  '==': difference => difference === 0,
  '!=': difference => difference !== 0,
  '>': difference => difference > 0,
  '>=': difference => difference >= 0,
  '<': difference => difference < 0,
  '<=': difference => difference <= 0,
};

const SEMVER = /^\d+\.\d+\.\d+(?:[-+].*)?$/;
export const isVersion = (text: string): boolean => SEMVER.test(text);
/** Newest first. */
export const newestFirst = (a: string, b: string): number => compareVersions(b, a, 'semver');
export const isPreRelease = (version: string): boolean => /^[\d.]+-/.test(version);

/** Does a version lie in a range such as `>=1.0.0,<2.0.0`? `*` is any version, and 1.2 is 1.2.0. Fails with E_GALAXY where it is none. */
export const isInRange = (version: string, range: string): boolean =>
  range.split(',').every(part => {
    const [, operator = '', given = ''] = /^\s*([=!<>]*)\s*(.*?)\s*$/s.exec(part) ?? [];
    if (given === '*' || version === '*') return true;
    const wanted = /^\d+(?:\.\d+)?$/.test(given) ? `${given}${given.includes('.') ? '.0' : '.0.0'}` : given;
    const holds = OPERATORS[operator];
    if (!holds || !isVersion(wanted))
      throw new KplayError('E_GALAXY', `"${range}" is not a valid version range`, { hint: 'use a range such as 1.2.3 or >=1.0.0,<2.0.0' });
    return isVersion(version) && holds(compareVersions(version, wanted, 'semver'));
  });

/** The versions that a range names one by one. */
export const pinnedIn = (range: string): readonly string[] =>
  range.split(',').flatMap(part => /^\s*={0,2}\s*(\d\S*)\s*$/.exec(part)?.[1] ?? []);

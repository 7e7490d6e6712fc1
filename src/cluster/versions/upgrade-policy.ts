import { DEPENDENCIES, KNOWN_ISSUES, type KnownIssue, MINIMUM_PATCHES, ONE_MINOR_AT_A_TIME, SKEW_RULES } from './rules.ts';
import { isBefore, majorOf, minorOf, versionIn } from './version.ts';

/** A broken rule of the version policy. */
export interface Violation {
  readonly why: string;
  readonly hint?: string;
  readonly see?: string;
}

export const knownIssuesOf = (component: string, version: string): readonly KnownIssue[] =>
  KNOWN_ISSUES.filter(issue => issue.component === component && !isBefore(version, issue.from) && isBefore(version, issue.fixedIn));

/**
 * Checks a change from the versions that a component's instances run to the `target`. With no instances, checks a new installation.
 * Versions may be tags or image references.
 */
export const checkUpgrade = (component: string, current: readonly string[], target: string): Violation | undefined => {
  const [wanted] = versionsIn([target]);
  const invalid = invalidVersion([target, ...current]);
  if (invalid !== undefined || wanted === undefined) return invalid;
  const running = versionsIn(current);
  return (
    ONE_MINOR_AT_A_TIME.find(rule => rule.component === component && !isOneStep(running, wanted)) ??
    // A release that is already running may stay, and may be rolled back to.
    knownIssuesOf(component, wanted).find(issue => issue.isRefused && !running.includes(wanted)) ??
    missingPatch(component, running, wanted)
  );
};

/** Checks that a component may run each of its `versions` beside each of the `otherVersions` of the `other` component. */
export const checkSkew = (
  component: string,
  versions: readonly string[],
  other: string,
  otherVersions: readonly string[],
): Violation | undefined => {
  const pairs = versionsIn(versions).flatMap(own => versionsIn(otherVersions).map(theirs => [own, theirs] as const));
  const applies = (rule: { readonly component: string; readonly other: string }): boolean =>
    rule.component === component && rule.other === other;
  const skew = SKEW_RULES.filter(applies).find(({ before, maxMinorsBehind }) =>
    pairs.some(([own, theirs]) => {
      const behind = minorOf(theirs) - minorOf(own);
      return (before === undefined || isBefore(own, before)) && (behind < 0 || behind > maxMinorsBehind);
    }),
  );
  const unmet = DEPENDENCIES.filter(applies).find(({ from, minimum }) =>
    pairs.some(([own, theirs]) => !isBefore(own, from) && isBefore(theirs, minimum)),
  );
  return (
    invalidVersion([...versions, ...otherVersions]) ??
    skew ??
    (unmet && { ...unmet, hint: `upgrade ${other} to ${unmet.minimum} or later first` })
  );
};

/** A violation as the runbooks print it. They check versions before they change anything. */
export const refusalText = ({ why, hint, see }: Violation): string =>
  [why, hint && `Fix: ${hint}`, 'Nothing was changed', see && `See ${see}`].filter(Boolean).join('. ');

const versionsIn = (texts: readonly string[]): readonly string[] => [...new Set(texts.flatMap(text => versionIn(text) ?? []))];

const invalidVersion = (texts: readonly string[]): Violation | undefined => {
  const invalid = texts.find(text => versionIn(text) === undefined);
  return invalid === undefined ? undefined : { why: `'${invalid}' is not a version`, hint: 'use the form MAJOR.MINOR.PATCH' };
};

/** The target has the minor version of the oldest instance, or the next one. */
const isOneStep = (running: readonly string[], wanted: string): boolean =>
  running.length === 0 ||
  (running.every(version => majorOf(version) === majorOf(wanted)) && [0, 1].includes(minorOf(wanted) - Math.min(...running.map(minorOf))));

const missingPatch = (component: string, running: readonly string[], wanted: string): Violation | undefined => {
  const rule = MINIMUM_PATCHES.find(
    one =>
      one.component === component &&
      wanted.startsWith(`${one.to}.`) &&
      running.some(version => version.startsWith(`${one.from}.`) && isBefore(version, one.minimum)),
  );
  return rule && { ...rule, hint: `upgrade all members to ${rule.minimum} or a later ${rule.from} first` };
};

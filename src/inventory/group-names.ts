import { repr } from '../ansible/value/repr.ts';

/** What becomes of group names that are no variable names (Ansible's TRANSFORM_INVALID_GROUP_CHARS). */
export type GroupNames = 'always' | 'never' | 'ignore' | 'silently';

interface Log {
  warn(message: string): void;
  remark(verbosity: number, message: string): void;
}

const INVALID = /^\p{Nd}|[^\p{L}\p{N}_]/gu;

/** Replaces what a variable name cannot contain with `_`. */
export const safeGroupName = (name: string): string => name.replace(INVALID, '_');

/** A group's name under the setting. */
export const groupNameUnder = (setting: GroupNames, name: string, log: Log): string => {
  const invalid = name.match(INVALID);
  if (!invalid) return name;
  const isKept = setting === 'never' || setting === 'ignore';
  if (setting === 'never' || setting === 'always') {
    const what = `invalid character(s) "{${[...new Set(invalid)].map(repr).join(', ')}}" in group name (${name})`;
    log.remark(4, `${isKept ? 'Not replacing' : 'Replacing'} ${what}`);
    const done = isKept ? 'but not replaced' : 'and automatically replaced';
    log.warn(`Invalid characters were found in group names ${done}, use -vvvv to see details`);
  }
  return isKept ? name : safeGroupName(name);
};

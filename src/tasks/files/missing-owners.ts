import { extendError, KplayError } from '../../model/errors.ts';
import type { Mode } from '../../model/module.ts';
import type { Probe } from '../../model/probe.ts';
import { groupId, userId } from '../../hosts/probes/account.ts';
import type { Attributes } from './attributes.ts';

/** In check mode an owner who is not there may be one whom an earlier task would make: the file module warns of it. */
export interface MissingOwners {
  readonly user: number | undefined;
  readonly group: number | undefined;
}
const idOf = (kind: typeof userId, name: string | undefined): Probe<number | undefined> | undefined =>
  name === undefined ? undefined : { kind, subject: name };
export const missingOwnerProbes = ({ owner, group }: Attributes, { check }: Mode) =>
  check ? { user: idOf(userId, owner), group: idOf(groupId, group) } : undefined;

export const ownerWarnings = ({ owner, group }: Attributes, seen: MissingOwners | undefined): readonly string[] => {
  if (seen === undefined) return [];
  const said = (what: string, number: string, name: string): string =>
    `failed to look up ${what} ${/^\d+$/.test(name) ? `with ${number} ` : ''}${name}. Create ${what} up to this point in real play`;
  return [
    ...(owner !== undefined && seen.user === undefined ? [said('user', 'uid', owner)] : []),
    ...(group !== undefined && seen.group === undefined ? [said('group', 'gid', group)] : []),
  ];
};

/** What fails tells its warnings, too. */
export const warning = <T>(warnings: readonly string[], work: () => T): T => {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof KplayError) || warnings.length === 0) throw error;
    throw extendError(error, { fields: { ...error.fields, warnings } });
  }
};

import { expandHosts, parseAddress } from '../../inventory/hostname.ts';
import { KplayError } from '../../model/errors.ts';

/** A host on the command line of `kplay init`. */
export interface Target {
  readonly user: string | undefined;
  readonly host: string;
  readonly port: number | undefined;
  /** Host and port, for messages. */
  readonly label: string;
}

const targetsOf = (word: string): readonly Target[] => {
  const [, user, place = ''] = /^(?:([^\s:-][^\s:]*)@)?([^@]*)$/.exec(word) ?? [];
  const address = parseAddress(place);
  const port = address?.port;
  if (address === undefined || port === 0 || (port ?? 0) > 65_535)
    // What stands before an @ may be a password.
    throw new KplayError('E_USAGE', `'${word.replace(/:.*@/, ':…@')}' is not a valid host`, {
      hint: 'write [user@]host[:port], with a name, an address or a range such as 10.0.0.[11:20]',
    });
  return expandHosts(place).names.map(host => ({ user, host, port, label: port === undefined ? host : `${host}:${port}` }));
};

/** Reads `[user@]host[:port]` words, with an inventory's ranges. Fails with E_USAGE. */
export const parseTargets = (words: readonly string[]): readonly Target[] => {
  const targets = words.flatMap(targetsOf);
  const repeated = [...Map.groupBy(targets, ({ label }) => label)].filter(([, same]) => same.length > 1).map(([label]) => label);
  if (repeated.length > 0)
    throw new KplayError('E_USAGE', `${repeated.join(', ')} is given more than once`, { hint: 'list each host once' });
  if (targets.length === 0) throw new KplayError('E_USAGE', `${words.join(' ')} is an empty range`, { hint: 'write the lower end first' });
  return targets;
};

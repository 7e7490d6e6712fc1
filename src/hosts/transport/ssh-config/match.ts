import { BlockList } from 'node:net';
import { networkInterfaces } from 'node:os';
import { KplayError } from '../../../model/errors.ts';
import { matchesPatterns } from '../../../model/host-names.ts';
import { type LinePosition, configError } from './line.ts';

/** What the criteria of a Match line are compared with. */
export interface MatchContext {
  /** The name as it is known so far; HostName may have replaced it. */
  readonly host: string;
  readonly original: string;
  readonly user: string;
  readonly tag: string;
  /** Whether this is the second pass, with the final host name. */
  readonly isFinal: boolean;
  /** The user of this machine. */
  localUser(): string;
  /** Called when a line has to be read once more with the final host name. */
  requestSecondPass(): void;
  exec(command: string): Promise<boolean>;
}

/** A criterion that is misspelled, or known to a newer ssh. */
export class UnknownCriterion extends KplayError {
  readonly criterion: string;
  constructor(criterion: string, at: LinePosition | undefined) {
    super('E_ROUTE', configError(`Match ${criterion} is not supported`, at).message);
    this.criterion = criterion;
  }
}

type Criterion = (wanted: string, context: MatchContext) => boolean | Promise<boolean>;

const CRITERIA: Readonly<Record<string, Criterion>> = {
  host: (wanted, { host }) => matchesList(host.toLowerCase(), wanted.toLowerCase()),
  originalhost: (wanted, { original }) => matchesList(original.toLowerCase(), wanted.toLowerCase()),
  user: (wanted, { user }) => matchesList(user, wanted),
  localuser: (wanted, { localUser }) => matchesList(localUser(), wanted),
  tagged: (wanted, { tag }) => (tag === '' ? wanted === '' : matchesList(tag, wanted)),
  localnetwork: wanted => isOnNetwork(wanted),
  // kplay starts a shell on the host.
  sessiontype: wanted => matchesList('exec', wanted),
  command: wanted => matchesList('sh', wanted),
  exec: (wanted, { exec }) => exec(wanted),
};

/** Whether all criteria of a Match line hold (ssh_config(5)). After one that fails, no command of `Match exec` is run. */
export const matchesCriteria = async (words: readonly string[], context: MatchContext, at: LinePosition | undefined): Promise<boolean> => {
  const left = [...words];
  let allHold = true;
  for (let word = left.shift(); word !== undefined; word = left.shift()) {
    const [, not, written = '', attached] = /^(!?)([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    const name = written.toLowerCase();
    if (name === 'all' && left.length > 0) throw configError('Match all cannot be combined with other criteria', at);
    const criterion = CRITERIA[name];
    const wanted = criterion && (attached ?? left.shift());
    if (criterion && !wanted && (wanted === undefined || !MAY_BE_EMPTY.has(name))) throw configError(`Match ${name} requires a value`, at);
    if (!criterion && !WITHOUT_VALUE.has(name)) throw new UnknownCriterion(name, at);
    if (name === 'final') context.requestSecondPass();
    if (!allHold) continue;
    const isMet = criterion ? await criterion(wanted as string, context) : name === 'all' || context.isFinal;
    allHold = isMet !== (not === '!');
  }
  return allHold;
};

/** Criteria that an empty value can match: hosts may have no tag, and logins no command. */
const MAY_BE_EMPTY = new Set(['tagged', 'command']);
/** Criteria without a value. */
const WITHOUT_VALUE = new Set(['all', 'final', 'canonical']);

/** `list` holds patterns with commas between them. If one with `!` matches, the list does not. */
const matchesList = (text: string, list: string): boolean => matchesPatterns(text, list.split(','));

/** Whether this machine has an address in one of the networks, which have commas between them. */
const isOnNetwork = (networks: string): boolean => {
  const list = new BlockList();
  for (const network of networks.split(',')) {
    const [address = '', bits] = network.split('/');
    const family = address.includes(':') ? 'ipv6' : 'ipv4';
    if (bits === undefined) list.addAddress(address, family);
    else list.addSubnet(address, Number(bits), family);
  }
  return Object.values(networkInterfaces()).some(addresses =>
    addresses?.some(({ address, family }) => list.check(address, family === 'IPv6' ? 'ipv6' : 'ipv4')),
  );
};

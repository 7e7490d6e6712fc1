import { isBefore } from '../versions/version.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { parseCidr } from '../ipv4.ts';
import { blockText } from './blocks.ts';
import type { Opening } from './ports.ts';
import { ANYWHERE, type Rule, ruleKey, rulesFor, without } from './rules.ts';

/** Marks the rules that kplay may delete. */
const COMMENT = 'kplay';

interface UfwRule extends Rule {
  readonly isRoute: boolean;
  readonly destination: string;
}
const keyOf = (rule: UfwRule): string => `${ruleKey(rule)} ${rule.isRoute} ${rule.destination}`;

/** The `### tuple ###` lines of user.rules, of the shape that kplay writes, whatever their action. */
const parseRules = (tuples: string): readonly (UfwRule & { readonly isOurs: boolean })[] =>
  [...tuples.matchAll(/^(route:)?(\S+) (\S+) (\S+) (\S+) any (\S+) in(?: comment=(\S+))?$/gm)].map(
    ([, route, action, protocol = '', ports = '', destination = '', source = '', comment = '']) => ({
      isRoute: route !== undefined,
      protocol,
      ports: ports === 'any' ? '' : ports.replace(':', '-'),
      destination,
      source,
      isOurs: action === 'allow' && Buffer.from(comment, 'hex').toString() === COMMENT,
    }),
  );

const command = ({ isRoute, protocol, ports, source, destination }: UfwRule, verb: 'allow' | 'delete'): string =>
  sh`ufw ${[
    ...(isRoute ? ['route'] : []),
    ...(verb === 'delete' ? ['delete', 'allow'] : ['allow']),
    ...(protocol === 'any' ? [] : ['proto', protocol]),
    'from',
    source,
    'to',
    destination,
    ...(ports === '' ? [] : ['port', ports.replace('-', ':')]),
    'comment',
    COMMENT,
  ]}`;

/** ufw knows the protocol since 0.36.2; Ubuntu 22.04 has 0.36.1. */
const supportsVrrp = (version: string): boolean => !isBefore(version, '0.36.2');

/** ufw stores a CIDR by its network address. */
const stored = (cidr: string): string => {
  const block = parseCidr(cidr);
  return block === undefined ? cidr : blockText(block);
};

/** The commands that apply these rules to ufw. An administrator's rule for the same traffic is skipped, because ufw would replace it. */
export const ufwCommands = (
  tuples: string,
  version: string,
  openings: readonly Opening[],
  networks: readonly string[],
): readonly string[] => {
  const present = parseRules(tuples);
  const ours = present.filter(({ isOurs }) => isOurs);
  const expressible = openings.map(one => (one.protocol === 'vrrp' && !supportsVrrp(version) ? { ...one, protocol: 'any' } : one));
  const all = { protocol: 'any', ports: '' };
  const wanted: readonly UfwRule[] = [
    ...rulesFor(
      expressible,
      ours.filter(({ isRoute }) => !isRoute),
    ).map(rule => ({ ...rule, isRoute: false, destination: ANYWHERE })),
    ...networks.map(stored).flatMap(network => [
      { ...all, isRoute: false, source: network, destination: ANYWHERE },
      { ...all, isRoute: true, source: network, destination: ANYWHERE },
      { ...all, isRoute: true, source: ANYWHERE, destination: network },
    ]),
  ];
  return [
    ...without(wanted, present, keyOf).map(rule => command(rule, 'allow')),
    ...without(ours, wanted, keyOf).map(rule => command(rule, 'delete')),
  ];
};

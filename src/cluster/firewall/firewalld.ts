import { sh } from '../../hosts/shell/sh.ts';
import { parseCidr } from '../ipv4.ts';
import { contains } from './blocks.ts';
import type { Opening } from './ports.ts';
import { ANYWHERE, type Rule, ruleKey, rulesFor, without } from './rules.ts';

/** Rich rules have no comments, so this priority marks kplay's. It is positive, so that the administrator's rules take precedence. */
const PRIORITY = 6443;

interface Zone {
  readonly name: string;
  readonly interfaces: readonly string[];
  readonly sources: readonly string[];
  /** kplay's. */
  readonly rules: readonly Rule[];
}

const RICH_RULE = new RegExp(
  String.raw`^\s*rule priority="${PRIORITY}" family="ipv4"(?: source address="(\S+)")? (?:port port="(\S+)" protocol="(\w+)"|protocol value="112") accept$`,
  'gm',
);
const richRule = ({ protocol, ports, source }: Rule): string =>
  [
    `rule priority="${PRIORITY}" family="ipv4"`,
    ...(source === ANYWHERE ? [] : [`source address="${source}"`]),
    // By number: the name needs /etc/protocols.
    protocol === 'vrrp' ? 'protocol value="112"' : `port port="${ports}" protocol="${protocol}"`,
    'accept',
  ].join(' ');

/** The output of `firewall-cmd --list-all-zones`. */
const parseZones = (listing: string): readonly Zone[] =>
  listing
    .split(/^(?=\S)/m)
    .filter(text => text.trim() !== '')
    .map(text => {
      const words = (key: string): readonly string[] => new RegExp(`^ +${key}:(.*)$`, 'm').exec(text)?.[1]?.match(/\S+/g) ?? [];
      return {
        name: text.split(/\s/, 1)[0] ?? '',
        interfaces: words('interfaces'),
        sources: words('sources'),
        rules: [...text.matchAll(RICH_RULE)].map(([, source = ANYWHERE, ports = '', protocol = 'vrrp']) => ({ protocol, ports, source })),
      };
    });

export interface FirewalldState {
  readonly runtime: string;
  readonly permanent: string;
  readonly defaultZone: string;
  /** The interface that has the host's cluster address. */
  readonly device: string | undefined;
}

/** The zones in which the cluster's traffic arrives: the interface's, and those that claim a peer by its address. */
const clusterZones = (
  zones: readonly Zone[],
  { device = '', defaultZone }: FirewalldState,
  openings: readonly Opening[],
): readonly string[] => {
  const peers = openings.flatMap(opening => opening.peers ?? []);
  const claimsPeer = ({ sources }: Zone): boolean =>
    sources.flatMap(source => parseCidr(source) ?? []).some(block => peers.some(peer => contains(block, peer)));
  return [
    zones.find(({ interfaces }) => interfaces.includes(device))?.name ?? defaultZone,
    ...zones.filter(claimsPeer).map(({ name }) => name),
  ];
};

/** The commands that apply these rules to firewalld. Runtime and permanent configuration are changed separately, to avoid a reload. */
export const firewalldCommands = (state: FirewalldState, openings: readonly Opening[], networks: readonly string[]): readonly string[] => {
  const runtime = parseZones(state.runtime);
  const permanent = parseZones(state.permanent);
  const open = new Set([...clusterZones(runtime, state, openings), ...clusterZones(permanent, state, openings)]);
  const commands = (zones: readonly Zone[], scope: readonly string[]): readonly string[] => {
    const call = (zone: string, option: string, values: readonly string[]): readonly string[] =>
      values.length === 0 ? [] : [sh`firewall-cmd ${[...scope, `--zone=${zone}`, ...values.map(value => `${option}=${value}`)]}`];
    const changes = zones.map(({ name, rules }) => ({ name, rules, wanted: open.has(name) ? rulesFor(openings, rules) : [] }));
    // A source can be in one zone only; one that the administrator has placed stays there.
    const unplaced = networks.filter(network => !zones.some(({ sources }) => sources.includes(network)));
    return [
      ...call('trusted', '--add-source', unplaced),
      ...changes.flatMap(({ name, rules, wanted }) => call(name, '--add-rich-rule', without(wanted, rules, ruleKey).map(richRule))),
      ...changes.flatMap(({ name, rules, wanted }) => call(name, '--remove-rich-rule', without(rules, wanted, ruleKey).map(richRule))),
    ];
  };
  return [...commands(runtime, []), ...commands(permanent, ['--permanent'])];
};

import * as z from 'zod';
import { choice, dict, list, optional, str } from '../arguments/args.ts';

const LEVELS = ['0', '1', '2', '3', '4', '5', '6', '7', 'emerg', 'alert', 'crit', 'error', 'warning', 'notice', 'info', 'debug'] as const;
const DIRECTIONS = ['src', 'dst', 'src,dst', 'dst,src', 'src,src', 'dst,dst'] as const;

const tcpFlagArgs = z.object({ flags: optional(list), flags_set: optional(list) });

/** Arguments that say which packets a rule is about, and what becomes of them. */
export const ruleArgs = {
  ip_version: choice('ipv4', 'ipv6').default('ipv4').describe('iptables or ip6tables.'),
  wait: optional(str).describe('Seconds to wait for the xtables lock.'),
  protocol: optional(str).describe('Protocol, such as `tcp` or `udp`. A leading `!` negates a value.'),
  source: optional(str).describe('Source address or network.'),
  destination: optional(str).describe('Destination address or network.'),
  match: list.default([]).describe('Match extensions.'),
  tcp_flags: optional(dict.transform((flags): z.input<typeof tcpFlagArgs> => flags).pipe(tcpFlagArgs)).describe(
    'TCP flags: `flags` lists those to examine, and `flags_set` those that must be set.',
  ),
  jump: optional(str).describe('Target of the rule, such as `ACCEPT`, `DROP` or a chain.'),
  gateway: optional(str).describe('Gateway that TEE sends a copy of the packet to.'),
  log_prefix: optional(str).describe('Prefix of log messages.'),
  log_level: optional(choice(...LEVELS)).describe('Log level.'),
  to_destination: optional(str).describe('New destination, for DNAT.'),
  destination_ports: list.default([]).describe('List of destination ports.'),
  to_source: optional(str).describe('New source, for SNAT.'),
  goto: optional(str).describe('Chain to continue in, without returning.'),
  in_interface: optional(str).describe('Input interface.'),
  out_interface: optional(str).describe('Output interface.'),
  fragment: optional(str).describe('Match only second and later fragments.'),
  set_counters: optional(str).describe('Initial packet and byte counters.'),
  source_port: optional(str).describe('Source port or port range.'),
  destination_port: optional(str).describe('Destination port or port range.'),
  to_ports: optional(str).describe('New ports, for REDIRECT and MASQUERADE.'),
  set_dscp_mark: optional(str).describe('DSCP mark to set.'),
  set_dscp_mark_class: optional(str).describe('DSCP class to set.'),
  syn: choice('ignore', 'match', 'negate').default('ignore').describe('Match SYN packets, or all other packets.'),
  ctstate: list.default([]).describe('Connection states, such as `NEW` or `ESTABLISHED`.'),
  src_range: optional(str).describe('Source address range.'),
  dst_range: optional(str).describe('Destination address range.'),
  match_set: optional(str).describe('Name of an ipset to match.'),
  match_set_flags: optional(choice(...DIRECTIONS)).describe('Which packet addresses to look up in the ipset.'),
  limit: optional(str).describe('Maximum average match rate, such as `10/second`.'),
  limit_burst: optional(str).describe('Burst size before the rate limit applies.'),
  uid_owner: optional(str).describe("Match packets sent by this user's processes."),
  gid_owner: optional(str).describe("Match packets sent by this group's processes."),
  reject_with: optional(str).describe('Error packet that REJECT returns.'),
  icmp_type: optional(str).describe('ICMP type.'),
  comment: optional(str).describe('Comment on the rule.'),
} as const;
const rule = z.strictObject(ruleArgs);
type Rule = z.output<typeof rule>;

type Words = readonly string[];

/** `!` in front of a value goes in front of its option. */
const option = (flag: string, value: string | undefined): Words => {
  if (value === undefined) return [];
  return value.startsWith('!') ? ['!', flag, value.slice(1)] : [flag, value];
};
const listed = (flag: string, values: Words): Words => (values.length === 0 ? [] : [flag, values.join(',')]);
const extension = (name: string, ...needed: readonly (string | undefined)[]): Words => (needed.some(Boolean) ? ['-m', name] : []);

const tcpFlags = ({ flags, flags_set }: Rule['tcp_flags'] = {}): Words =>
  flags === undefined || flags_set === undefined ? [] : ['--tcp-flags', flags.join(','), flags_set.join(',')];

/** A rule as arguments of iptables, in the order in which Ansible gives them: `-C` finds those that Ansible has made. */
export const ruleOf = (rule: Rule): Words => {
  const { match, jump, ctstate, src_range: from, dst_range: to, set_dscp_mark: mark, set_dscp_mark_class: markClass } = rule;
  const isDscp = jump?.toLowerCase() === 'dscp';
  const stateFlag = match.includes('state') && !match.includes('conntrack') ? '--state' : '--ctstate';
  return [
    ...(rule.wait ? ['-w', rule.wait] : []),
    ...option('-p', rule.protocol),
    ...option('-s', rule.source),
    ...option('-d', rule.destination),
    ...match.flatMap(each => option('-m', each)),
    ...tcpFlags(rule.tcp_flags),
    ...option('-j', jump),
    ...(jump?.toLowerCase() === 'tee' ? option('--gateway', rule.gateway) : []),
    ...option('--log-prefix', rule.log_prefix),
    ...option('--log-level', rule.log_level),
    ...option('--to-destination', rule.to_destination),
    ...extension('multiport', ...rule.destination_ports),
    ...listed('--dports', rule.destination_ports),
    ...option('--to-source', rule.to_source),
    ...option('-g', rule.goto),
    ...option('-i', rule.in_interface),
    ...option('-o', rule.out_interface),
    ...option('-f', rule.fragment),
    ...option('-c', rule.set_counters),
    ...option('--source-port', rule.source_port),
    ...option('--destination-port', rule.destination_port),
    ...option('--to-ports', rule.to_ports),
    ...option('--set-dscp', mark),
    ...(mark !== undefined && !isDscp ? ['-j', 'DSCP'] : []),
    ...option('--set-dscp-class', markClass),
    ...(markClass !== undefined && !isDscp ? ['-j', 'DSCP'] : []),
    ...(rule.syn === 'ignore' ? [] : rule.syn === 'match' ? ['--syn'] : ['!', '--syn']),
    ...(match.includes('conntrack') || match.includes('state') ? [] : extension('conntrack', ...ctstate)),
    ...listed(stateFlag, ctstate),
    ...(match.includes('iprange') ? [] : extension('iprange', from, to)),
    ...option('--src-range', from),
    ...option('--dst-range', to),
    ...(match.includes('set') ? [] : extension('set', rule.match_set)),
    ...option('--match-set', rule.match_set),
    ...(rule.match_set_flags === undefined || (rule.match_set === undefined && !match.includes('set')) ? [] : [rule.match_set_flags]),
    ...extension('limit', rule.limit, rule.limit_burst),
    ...option('--limit', rule.limit),
    ...option('--limit-burst', rule.limit_burst),
    ...extension('owner', rule.uid_owner),
    ...option('--uid-owner', rule.uid_owner),
    ...extension('owner', rule.gid_owner),
    ...option('--gid-owner', rule.gid_owner),
    ...(jump === undefined && rule.reject_with ? ['-j', 'REJECT'] : []),
    ...option('--reject-with', rule.reject_with),
    ...option(rule.ip_version === 'ipv4' ? '--icmp-type' : '--icmpv6-type', rule.icmp_type),
    ...extension('comment', rule.comment),
    ...option('--comment', rule.comment),
  ];
};

import type * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { failureReason } from '../../model/text/reason.ts';
import type { Changes } from '../../model/module.ts';
import { type FirewallAnswer, firewall, firewallSubject } from '../../hosts/probes/system/iptables.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { argsOf, bool, choice, nonEmpty, optional, str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { outputFields } from '../program.ts';
import { ruleArgs, ruleOf } from './firewall-rule.ts';

const args = argsOf(() => ({
  table: choice('filter', 'nat', 'mangle', 'raw', 'security').default('filter').describe('The table.'),
  chain: optional(str).describe('The chain, such as `INPUT` or a custom chain. Required except with `flush`.'),
  state: choice('present', 'absent')
    .default('present')
    .describe('Whether the rule should be present. Without a rule, applies to the chain.'),
  action: choice('append', 'insert').default('append').describe('Whether to append or insert a new rule.'),
  rule_num: nonEmpty(str).describe('Position of an inserted rule.'),
  flush: bool.default(false).describe('Remove all rules of the chain, or of the table.'),
  policy: optional(choice('ACCEPT', 'DROP', 'QUEUE', 'RETURN')).describe('Default policy of the chain.'),
  chain_management: bool.default(false).describe('Create or remove the chain if the task has no rule.'),
  numeric: bool.default(false).describe('Do not resolve names when listing rules.'),
  ...ruleArgs,
})).superRefine((params, context) => {
  const both = (one: keyof typeof params, other: keyof typeof params): boolean => Boolean(params[one]) && Boolean(params[other]);
  const { jump, flush, chain, gateway } = params;
  if (both('set_dscp_mark', 'set_dscp_mark_class'))
    context.addIssue('parameters are mutually exclusive: set_dscp_mark|set_dscp_mark_class');
  if (both('flush', 'policy')) context.addIssue('parameters are mutually exclusive: flush|policy');
  for (const name of ['set_dscp_mark', 'set_dscp_mark_class'] as const)
    if (params[name] !== undefined && jump === undefined) context.addIssue(`missing parameter(s) required by '${name}': jump`);
  if (jump?.toLowerCase() === 'tee' && gateway === undefined)
    context.addIssue(`jump is ${jump} but all of the following are missing: gateway`);
  if (!flush && chain === undefined) context.addIssue('flush is False but all of the following are missing: chain');
});
type Args = z.output<typeof args>;

interface Wanted extends Args {
  readonly program: string;
  /** As the result tells it. */
  readonly told: readonly string[];
  readonly rule: readonly string[];
  /** What the task is about. */
  readonly subject: 'flush' | 'policy' | 'chain' | 'rule';
}

const wantedBy = (params: Args): Wanted => {
  const { flush, policy, jump, ip_version } = params;
  const told = ruleOf(params);
  const isLog = params.log_prefix !== undefined || params.log_level !== undefined;
  if (isLog && jump !== undefined && jump !== 'LOG')
    throw new KplayError('E_ARGS', 'Logging options can only be used with the LOG jump target.');
  return {
    ...params,
    program: ip_version === 'ipv4' ? 'iptables' : 'ip6tables',
    told,
    rule: isLog ? ruleOf({ ...params, jump: 'LOG' }) : told,
    subject: flush ? 'flush' : policy !== undefined ? 'policy' : told.length === 0 ? 'chain' : 'rule',
  };
};

const command = ({ program, table, chain }: Wanted, action: string, ...more: readonly string[]): readonly string[] => [
  program,
  '-t',
  table,
  action,
  ...(chain === undefined ? [] : [chain]),
  ...more,
];
const failure = (rc: number, said: string): KplayError =>
  new KplayError('E_ACT', failureReason(said), { detail: said, fields: { rc, ...outputFields('', said) } });

const POLICY = /\(policy ([A-Z]+)\)/;

const looked = (wanted: Wanted): readonly string[] | undefined => {
  if (wanted.subject === 'flush') return undefined;
  return wanted.subject === 'rule'
    ? command(wanted, '-C', ...wanted.rule)
    : command(wanted, '-L', ...(wanted.numeric ? ['--numeric'] : []));
};

const acted = (wanted: Wanted): readonly string[] | undefined => {
  const { subject, state, policy = '', chain_management, action, rule_num, rule } = wanted;
  if (subject === 'flush') return command(wanted, '-F');
  if (subject === 'policy') return command(wanted, '-P', policy);
  if (subject === 'chain') return chain_management ? command(wanted, state === 'present' ? '-N' : '-X') : undefined;
  if (state === 'absent') return command(wanted, '-D', ...rule);
  return action === 'insert'
    ? command(wanted, '-I', ...(rule_num === undefined ? [] : [rule_num]), ...rule)
    : command(wanted, '-A', ...rule);
};

const changesFor = (wanted: Wanted, seen: FirewallAnswer | undefined): Changes => {
  const { subject, state, policy = '', told } = wanted;
  if (seen === undefined) return [{ key: 'flush', before: false, after: true }];
  if (subject === 'policy') {
    if (seen.rc !== 0) throw failure(seen.rc, `${seen.said}\n`);
    const before = POLICY.exec(seen.said.split('\n', 1)[0] ?? '')?.[1];
    if (before === undefined) throw new KplayError('E_STATE', "Can't detect current policy");
    return before === policy ? [] : [{ key: 'policy', before, after: policy }];
  }
  const isThere = seen.rc === 0;
  const text = subject === 'chain' ? (wanted.chain ?? '') : told.join(' ');
  if (isThere === (state === 'present')) return [];
  return [{ key: subject, before: isThere ? text : null, after: isThere ? null : text }];
};

/** ansible.builtin.iptables. */
export const iptables = definePrepared<FirewallAnswer | undefined, Wanted>()({
  name: 'iptables',
  summary: 'Manage iptables rules. The rules do not persist across reboots.',
  args,
  disruptive: true,
  reach: 'world',
  prepare: wantedBy,
  observe(wanted) {
    const words = looked(wanted);
    return words && { kind: firewall, subject: firewallSubject(words) };
  },
  analyze: changesFor,
  /** One more way in cuts nobody off. */
  disturbs: ({ subject, state, jump }) => !(subject === 'rule' && state === 'present' && (jump === 'ACCEPT' || jump === 'LOG')),
  act(wanted) {
    const words = acted(wanted);
    return words === undefined
      ? []
      : [{ script: sh`PATH=$PATH:/usr/sbin:/sbin LC_ALL=C ${words}`, explain: ({ rc, stderr }) => failure(rc, stderr.toString()) }];
  },
  result: ({ ip_version, table, chain = null, flush, told, state, chain_management }) => ({
    ip_version,
    table,
    chain,
    flush,
    rule: told.join(' '),
    state,
    chain_management,
  }),
});

import fc from 'fast-check';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { ruleArgs, ruleOf } from '../../../src/tasks/network/firewall-rule.ts';
import { iptables } from '../../../src/tasks/network/iptables.ts';
import { askOracle, oracleBin } from '../../ansible/yaml/_oracle.ts';

const NOT_TEXT = ['match', 'ctstate', 'destination_ports', 'tcp_flags', 'syn', 'ip_version', 'log_level', 'match_set_flags'];
const value = fc.constantFrom('a', '!b', '10.0.0.0/8', 'c d');
const several = fc.uniqueArray(fc.constantFrom('state', 'conntrack', 'set', 'iprange', 'tcp', '!x'));
const random = fc.record(
  {
    ...Object.fromEntries(Object.keys(ruleArgs).flatMap(name => (NOT_TEXT.includes(name) ? [] : [[name, value]]))),
    jump: fc.constantFrom('ACCEPT', 'dscp', 'TEE'),
    match: several,
    ctstate: several,
    destination_ports: several,
    tcp_flags: fc.record({ flags: several, flags_set: several }, { requiredKeys: [] }),
    syn: fc.constantFrom('ignore', 'match', 'negate'),
    ip_version: fc.constantFrom('ipv4', 'ipv6'),
    match_set_flags: fc.constantFrom('src', 'src,dst'),
  },
  { requiredKeys: [] },
);
const CONSTRUCT = `
import json, sys
from ansible.modules.iptables import construct_rule
names, rules = json.load(sys.stdin)
lists = dict(match=[], ctstate=[], destination_ports=[], syn='ignore', ip_version='ipv4')
written = (construct_rule({**dict.fromkeys(names), **lists, **rule}) for rule in rules)
# None stands where a set lacks its flags.
json.dump([[word for word in words if word is not None] for words in written], sys.stdout)`;

test.runIf(oracleBin)('rules are written as Ansible writes them', () => {
  const rules = fc.sample(random, 1000).filter(rule => 'jump' in rule || !('set_dscp_mark' in rule || 'set_dscp_mark_class' in rule));
  const theirs = askOracle(CONSTRUCT, [Object.keys(ruleArgs), rules] as never);
  expect(rules.map(rule => ruleOf(z.strictObject(ruleArgs).parse(rule)))).toEqual(theirs);
});

test.for([
  [{ jump: 'ACCEPT' }, false],
  [{ jump: 'ACCEPT', state: 'absent' }, true],
  [{ jump: 'DROP' }, true],
  [{ policy: 'DROP' }, true],
  [{ flush: true }, true],
] as const)('%j may cut a member off: %s', async ([params, expected]) => {
  const wanted = await iptables.prepare(iptables.args.parse({ chain: 'INPUT', ...params }), {} as never);
  expect(iptables.disturbs?.(wanted, undefined, [])).toBe(expected);
});

import { parseCidr, sizeOf } from '../ipv4.ts';
import { addressesOf, blockText, exactBlocks } from './blocks.ts';
import type { Opening } from './ports.ts';

export const ANYWHERE = '0.0.0.0/0';

/** One rule that accepts traffic, in no firewall's syntax. */
export interface Rule {
  readonly protocol: string;
  readonly ports: string;
  readonly source: string;
}

export const ruleKey = ({ protocol, ports, source }: Rule): string => `${protocol} ${ports} ${source}`;

/** The rules that are not among `others`. With scattered addresses, a host has a rule for each node. */
export const without = <One>(rules: readonly One[], others: readonly One[], keyOf: (rule: One) => string): readonly One[] => {
  const keys = new Set(others.map(keyOf));
  return rules.filter(rule => !keys.has(keyOf(rule)));
};

/**
 * The rules that let exactly these openings in. Neighbouring addresses share a rule. Of `present`, all that still fit are kept, so that a host that
 * joins only adds rules: ufw reloads its chains for each rule that it deletes.
 */
export const rulesFor = (
  openings: readonly (Omit<Opening, 'protocol'> & Pick<Rule, 'protocol'>)[],
  present: readonly Rule[],
): readonly Rule[] =>
  openings.flatMap(({ protocol, ports, peers }) => {
    if (peers === undefined) return [{ protocol, ports, source: ANYWHERE }];
    const distinct = new Set(peers);
    const kept = present
      .filter(rule => rule.protocol === protocol && rule.ports === ports)
      .flatMap(({ source }) => parseCidr(source) ?? [])
      .filter(block => sizeOf(block.prefix) <= distinct.size && addressesOf(block).every(address => distinct.has(address)));
    const added = exactBlocks([...distinct.difference(new Set(kept.flatMap(addressesOf)))]);
    return [...kept, ...added].map(block => ({ protocol, ports, source: blockText(block) }));
  });

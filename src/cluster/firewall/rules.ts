import { parseCidr, sizeOf } from '../ipv4.ts';
import { blockText, contains, exactBlocks } from './blocks.ts';
import type { Opening } from './ports.ts';

export const ANYWHERE = '0.0.0.0/0';

/** One rule that accepts traffic, in no firewall's syntax. */
export interface Rule {
  readonly protocol: string;
  readonly ports: string;
  readonly source: string;
}

export const isSameRule = (a: Rule, b: Rule): boolean => a.protocol === b.protocol && a.ports === b.ports && a.source === b.source;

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
    const distinct = [...new Set(peers)];
    const kept = present
      .filter(rule => rule.protocol === protocol && rule.ports === ports)
      .flatMap(({ source }) => parseCidr(source) ?? [])
      .filter(block => distinct.filter(peer => contains(block, peer)).length === sizeOf(block.prefix));
    const added = exactBlocks(distinct.filter(peer => !kept.some(block => contains(block, peer))));
    return [...kept, ...added].map(block => ({ protocol, ports, source: blockText(block) }));
  });

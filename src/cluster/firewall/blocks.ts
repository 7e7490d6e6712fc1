import { type Cidr, covers, formatCidr, sizeOf } from '../ipv4.ts';

/** As ufw stores it: a single address has no /32. */
export const blockText = (block: Cidr): string => formatCidr(block).replace(/\/32$/, '');

export const contains = (block: Cidr, address: number): boolean => covers(block, { first: address, prefix: 32 });

export const addressesOf = ({ first, prefix }: Cidr): readonly number[] => Array.from({ length: sizeOf(prefix) }, (_, at) => first + at);

/** The fewest CIDR blocks that hold these addresses and no other. */
export const exactBlocks = (addresses: readonly number[]): readonly Cidr[] => {
  const blocks: Cidr[] = [];
  for (const address of [...new Set(addresses)].toSorted((a, b) => a - b)) {
    let block: Cidr = { first: address, prefix: 32 };
    for (let last = blocks.at(-1); last !== undefined && areHalves(last, block); last = blocks.at(-1)) {
      blocks.pop();
      block = { first: last.first, prefix: last.prefix - 1 };
    }
    blocks.push(block);
  }
  return blocks;
};

const areHalves = (lower: Cidr, upper: Cidr): boolean =>
  lower.prefix === upper.prefix && lower.first + sizeOf(lower.prefix) === upper.first && lower.first % sizeOf(lower.prefix - 1) === 0;

/** A range of IPv4 addresses that CIDR notation can express. */
export interface Block {
  readonly first: number;
  readonly size: number;
}

export const addressNumber = (address: string): number => address.split('.').reduce((sum, octet) => sum * 256 + Number(octet), 0);

/** Undefined for what is no IPv4 address or CIDR, such as a MAC address or an ipset. */
export const parseBlock = (text: string): Block | undefined => {
  const [, address, length = '32'] = /^(\d+(?:\.\d+){3})(?:\/(\d+))?$/.exec(text) ?? [];
  if (address === undefined || Number(length) > 32) return undefined;
  const size = 2 ** (32 - Number(length));
  return { first: Math.floor(addressNumber(address) / size) * size, size };
};

/** As ufw stores it: a single address has no /32. */
export const blockText = ({ first, size }: Block): string =>
  [24, 16, 8, 0].map(shift => (first >>> shift) & 255).join('.') + (size === 1 ? '' : `/${32 - Math.log2(size)}`);

export const contains = ({ first, size }: Block, address: number): boolean => address >= first && address < first + size;

/** The fewest blocks that hold these addresses and no other. */
export const exactBlocks = (addresses: readonly number[]): readonly Block[] => {
  const blocks: Block[] = [];
  for (const address of [...new Set(addresses)].toSorted((a, b) => a - b)) {
    let block: Block = { first: address, size: 1 };
    for (let last = blocks.at(-1); last !== undefined && areHalves(last, block); last = blocks.at(-1)) {
      blocks.pop();
      block = { first: last.first, size: last.size * 2 };
    }
    blocks.push(block);
  }
  return blocks;
};

const areHalves = (lower: Block, upper: Block): boolean =>
  lower.size === upper.size && lower.first + lower.size === upper.first && lower.first % (lower.size * 2) === 0;

import { isIPv4 } from 'node:net';

/** An IPv4 network: its first address as a number, and its prefix length. */
export interface Cidr {
  readonly first: number;
  readonly prefix: number;
}

export const sizeOf = (prefix: number): number => 2 ** (32 - prefix);

export const addressNumber = (address: string): number => address.split('.').reduce((sum, byte) => sum * 256 + Number(byte), 0);
export const addressText = (address: number): string => [24, 16, 8, 0].map(bits => (address >>> bits) & 255).join('.');

/** The network of `ADDRESS/PREFIX`; a bare address is a /32. Undefined for anything else. */
export const parseCidr = (text: string): Cidr | undefined => {
  const [, address = '', length = '32'] = /^([\d.]+)(?:\/(\d{1,2}))?$/.exec(text) ?? [];
  const prefix = Number(length);
  if (!isIPv4(address) || prefix > 32) return undefined;
  const value = addressNumber(address);
  return { first: value - (value % sizeOf(prefix)), prefix };
};

export const formatCidr = ({ first, prefix }: Cidr): string => `${addressText(first)}/${prefix}`;

export const covers = (outer: Cidr, inner: Cidr): boolean =>
  outer.prefix <= inner.prefix && inner.first >= outer.first && inner.first < outer.first + sizeOf(outer.prefix);

export const overlaps = (one: Cidr, other: Cidr): boolean => covers(one, other) || covers(other, one);

export const hasAddress = (network: Cidr, address: string): boolean => {
  const parsed = parseCidr(address);
  return parsed !== undefined && covers(network, parsed);
};

import { BlockList, isIP } from 'node:net';
import { type Fields, isFields, type Plain } from '../../model/json.ts';

const familyOf = (address: string): 'ipv4' | 'ipv6' => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

/** The addresses of an entry of `metallb_addresses`: an address, `FIRST-LAST` or a CIDR. Undefined for anything else. */
export const parseRange = (entry: string): BlockList | undefined => {
  const [, first = '', last = first, prefix] = /^([\da-f:.]+)(?:-([\da-f:.]+)|\/(\d{1,3}))?$/i.exec(entry) ?? [];
  if (isIP(first) === 0 || isIP(last) !== isIP(first)) return undefined;
  const range = new BlockList();
  try {
    if (prefix === undefined) range.addRange(first, last, familyOf(first));
    else range.addSubnet(first, Number(prefix), familyOf(first));
  } catch {
    // The range is reversed, or the prefix too long.
    return undefined;
  }
  return range;
};

export const isInPool = (address: string, pool: readonly string[]): boolean =>
  isIP(address) !== 0 && pool.some(entry => parseRange(entry)?.check(address, familyOf(address)));

/** MetalLB takes no single addresses. */
export const poolOf = (entries: readonly string[]): readonly string[] =>
  entries.map(entry => (isIP(entry) === 0 ? entry : `${entry}-${entry}`));

const UPSTREAM_IMAGE = /^quay\.io\/metallb\/(controller|speaker):/;

/** Upstream's objects with these images. `caBundle` is left out: the controller writes it, and each run would overwrite it. */
export const metallbObjects = (objects: readonly Fields[], images: Readonly<Record<string, string>>): readonly Fields[] => {
  const fieldsOf = (fields: Fields): Fields =>
    Object.fromEntries(Object.entries(fields).flatMap(([name, value]) => (name === 'caBundle' ? [] : [[name, valueOf(value)]])));
  const valueOf = (value: Plain): Plain => {
    if (Array.isArray(value)) return value.map(valueOf);
    if (typeof value === 'string') return images[UPSTREAM_IMAGE.exec(value)?.[1] ?? ''] ?? value;
    return isFields(value) ? fieldsOf(value) : value;
  };
  return objects.map(fieldsOf);
};

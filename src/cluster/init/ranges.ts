import { NODE_PREFIX } from '../preflight/inventory-checks.ts';
import { type Cidr, overlaps, parseCidr, sizeOf } from '../ipv4.ts';

/** The defaults of role cluster. */
export const DEFAULT_POD_CIDR = '10.244.0.0/16';
export const DEFAULT_SERVICE_CIDR = '10.96.0.0/16';

/** Private address space (RFC 1918, RFC 6598), in the order of preference. */
const POOLS = ['10.0.0.0/8', '172.16.0.0/12', '100.64.0.0/10', '192.168.0.0/16'];
/** Docker's bridge, which a host gets if Docker is installed later. */
const DOCKER_BRIDGE = '172.17.0.0/16';

const cidrs = (texts: readonly string[]): readonly Cidr[] => texts.flatMap(text => parseCidr(text) ?? []);

/** Highest first, as sites number their networks from the bottom. */
const blocksOf = (pool: Cidr, prefix: number): readonly Cidr[] =>
  Array.from({ length: Math.floor(2 ** (prefix - pool.prefix)) }, (_, i) => ({
    first: pool.first + i * sizeOf(prefix),
    prefix,
  })).toReversed();

/**
 * The block around the default if it is free, else another free one. If none is free it is the default's, and preflight reports the
 * overlap.
 */
const freeRange = (preferred: string, prefix: number, taken: readonly Cidr[]): Cidr => {
  const usual = parseCidr(preferred.replace(/\d+$/, String(prefix)))!;
  const candidates = [usual, ...cidrs(POOLS).flatMap(pool => blocksOf(pool, prefix))];
  return candidates.find(candidate => !taken.some(network => overlaps(network, candidate))) ?? usual;
};

/** Ranges that overlap neither the networks nor each other. The pod range cannot be changed later, so it has room for twice the nodes. */
export const chooseRanges = (nodes: number, networks: readonly Cidr[]): { readonly pods: Cidr; readonly services: Cidr } => {
  const taken = [...networks, ...cidrs([DOCKER_BRIDGE])];
  const services = freeRange(DEFAULT_SERVICE_CIDR, 16, taken);
  const podPrefix = Math.min(16, NODE_PREFIX - Math.ceil(Math.log2(2 * nodes)));
  return { pods: freeRange(DEFAULT_POD_CIDR, podPrefix, [...taken, services]), services };
};

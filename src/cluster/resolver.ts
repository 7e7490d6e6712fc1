import { isIPv4 } from 'node:net';

/** A resolv.conf, and those of its DNS servers that a pod can reach. */
export interface Resolver {
  readonly path: string;
  readonly nameservers: readonly string[];
}

const HOST_FILE = '/etc/resolv.conf';

/** A pod has a loopback of its own, and no IPv6 address. */
const isReachableFromPods = (address: string): boolean => isIPv4(address) && !/^(127\.|0\.0\.0\.0$)/.test(address);

/**
 * The first file with a DNS server that pods can reach, from `grep nameserver FILE...`. Otherwise the host's own file, with no servers.
 */
export const resolverOf = (grepLines: readonly string[]): Resolver => {
  const entries = grepLines.flatMap(line => {
    const [, path, address] = /^([^:]+):nameserver\s+([^\s#;]+)/.exec(line) ?? [];
    return path !== undefined && address !== undefined && isReachableFromPods(address) ? [{ path, address }] : [];
  });
  const path = entries[0]?.path ?? HOST_FILE;
  return { path, nameservers: entries.filter(entry => entry.path === path).map(({ address }) => address) };
};

import type { Change, Fields, Plain } from '../../model/module.ts';
import { dig, type Inspected, isId } from '../../hosts/probes/docker.ts';
import { sh } from '../../hosts/shell/sh.ts';
import type { Network } from './container-arguments.ts';
import { post } from './engine-request.ts';
import { record, string, strings } from './option.ts';
import * as value from './values.ts';

/** The `networks` of docker_container. They are connected and disconnected without replacing the container. */

const linksOf = ({ links = [] }: Network): readonly string[] => links.map(link => (link.includes(':') ? link : `${link}:${link}`));

/** The engine's EndpointSettings. */
export const endpointOf = (network: Network): Fields => {
  const { aliases = [], links = [], ipv4_address, ipv6_address, mac_address } = network;
  const addresses = { ...(ipv4_address && { IPv4Address: ipv4_address }), ...(ipv6_address && { IPv6Address: ipv6_address }) };
  return {
    ...(aliases.length > 0 && { Aliases: aliases }),
    ...(links.length > 0 && { Links: linksOf(network).toSorted() }),
    ...(mac_address && { MacAddress: value.mac(mac_address) }),
    ...(Object.keys(addresses).length > 0 && { IPAMConfig: addresses }),
  };
};

/** An older engine would ignore an endpoint's MAC address, so the request names the first API version that has it. */
export const apiVersionFor = (networks: readonly Network[]): string => (networks.some(({ mac_address }) => mac_address) ? '/v1.44' : '');

export const connectCommand = (container: string, network: Network): string =>
  post(`${apiVersionFor([network])}/networks/${encodeURIComponent(network.name)}/connect`, {
    Container: container,
    EndpointConfig: endpointOf(network),
  });

/** An endpoint may have more aliases and links than the task lists. */
const satisfies = (endpoint: Plain, network: Network): boolean => {
  const has = (key: string, wanted: readonly string[] = []): boolean => wanted.every(one => strings(dig(endpoint, key)).includes(one));
  const is = (found: Plain, wanted: string | undefined, normalize: (text: string) => string): boolean =>
    !wanted || normalize(string(found)) === normalize(wanted);
  return (
    has('Aliases', network.aliases) &&
    has('Links', linksOf(network)) &&
    is(dig(endpoint, 'IPAMConfig', 'IPv4Address'), network.ipv4_address, value.address) &&
    is(dig(endpoint, 'IPAMConfig', 'IPv6Address'), network.ipv6_address, value.address) &&
    is(dig(endpoint, 'MacAddress'), network.mac_address, value.mac)
  );
};

interface NetworkUpdate {
  readonly change: Change;
  readonly commands: readonly string[];
}

/** `isStrict`: also disconnect the networks that are not listed. */
export const networkUpdates = (networks: readonly Network[], found: Inspected, isStrict: boolean): readonly NetworkUpdate[] => {
  const id = string(dig(found, 'Id'));
  const connected = Object.entries(record(dig(found, 'NetworkSettings', 'Networks')));
  const isCalled = ([name, endpoint]: readonly [string, Plain], wanted: string): boolean =>
    name === wanted || (isId(wanted) && string(dig(endpoint, 'NetworkID')).startsWith(wanted));
  const disconnect = (name: string): string => sh`docker network disconnect -- ${name} ${id}`;
  const added = networks.flatMap((network): readonly NetworkUpdate[] => {
    const [name, endpoint = null] = connected.find(entry => isCalled(entry, network.name)) ?? [];
    if (name !== undefined && satisfies(endpoint, network)) return [];
    const change = { key: `network.${network.name}`, before: endpoint, after: endpointOf(network) };
    return [{ change, commands: [...(name === undefined ? [] : [disconnect(name)]), connectCommand(id, network)] }];
  });
  const extra = connected.filter(entry => isStrict && !networks.some(({ name }) => isCalled(entry, name)));
  return [
    ...added,
    ...extra.map(([name, before]) => ({ change: { key: `network.${name}`, before, after: null }, commands: [disconnect(name)] })),
  ];
};

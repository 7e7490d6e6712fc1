import { isIPv6 } from 'node:net';
import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Change, Changes, Fields, Plain } from '../../model/module.ts';
import { type Container, containerProbe, dig, type Inspected, isId, network } from '../../hosts/probes/docker.ts';
import { sh } from '../../hosts/shell/sh.ts';
import { argsOf, bool, choice, dict, list, listOf, optional, str } from '../arguments/args.ts';
import { definePrepared } from '../arguments/define.ts';
import { inspected } from './inspected.ts';
import { labelsOf, optionsOf } from './named-values.ts';
import { byKey, items, record, string } from './option.ts';

const pool = z.strictObject({
  subnet: optional(str),
  iprange: optional(str),
  gateway: optional(str),
  aux_addresses: optional(dict),
});
type Pool = z.output<typeof pool>;

const args = argsOf(() => ({
  name: str.describe('Name of the network.'),
  state: choice('present', 'absent')
    .default('present')
    .describe('Whether the network should exist. `absent` disconnects its containers first.'),
  driver: str.default('bridge').describe('Network driver.'),
  driver_options: dict.default({}).describe('Driver options.'),
  labels: dict.default({}).describe('Labels.'),
  connected: list
    .default([])
    .describe('Containers to connect. Containers that do not exist are ignored. Unset: keep the current connections.'),
  appends: bool.default(false).describe('Do not disconnect containers that are missing from `connected`.'),
  force: bool.default(false).describe('Recreate the network even if its configuration is unchanged.'),
  internal: optional(bool).describe('Block external access from the network.'),
  attachable: optional(bool).describe('Allow standalone containers to attach to a swarm network.'),
  ingress: optional(bool).describe("Create the swarm's ingress network."),
  scope: optional(choice('local', 'global', 'swarm')).describe('Scope of the network.'),
  enable_ipv6: optional(bool).describe('Enable IPv6.'),
  config_only: optional(bool).describe('Create a configuration-only network.'),
  config_from: optional(str).describe('Network to copy the configuration from.'),
  ipam_driver: optional(str).describe('IPAM driver.'),
  ipam_driver_options: optional(dict).describe('IPAM driver options.'),
  ipam_config: optional(listOf(pool)).describe('IPAM address ranges: `subnet`, `iprange`, `gateway`, `aux_addresses`.'),
}));
type Args = z.output<typeof args>;

interface Wanted extends Args {
  readonly check: boolean;
}
interface Seen {
  readonly found: Inspected | undefined;
  /** Those that `connected` names. */
  readonly named: readonly Container[];
}
interface Plan {
  readonly changes: Changes;
  readonly isRemoved: boolean;
  readonly isCreated: boolean;
  readonly leaving: readonly string[];
  readonly joining: readonly string[];
}

/** docker finds a network by the beginning of its id, too. */
const isCalled = (found: Inspected | undefined, name: string): boolean =>
  dig(found, 'Name') === name || (isId(name) && string(dig(found, 'Id')).startsWith(name));

const compressed = (address: string): string => {
  const [host = '', length] = address.split('/');
  return isIPv6(host) ? [new URL(`http://[${host}]`).hostname.slice(1, -1), length].filter(Boolean).join('/') : address;
};
const POOL = { subnet: 'Subnet', iprange: 'IPRange', gateway: 'Gateway', aux_addresses: 'AuxiliaryAddresses' } as const;
const comparable = (value: Plain): string =>
  JSON.stringify(
    typeof value === 'string'
      ? compressed(value)
      : Object.entries(byKey(record(value))).map(([name, at]) => [name, compressed(string(at))]),
  );
const poolChanges = (wanted: Pool, index: number, there: readonly Plain[]): Changes => {
  const stated = Object.entries(POOL).flatMap(([name, key]) => {
    const value = wanted[name as keyof Pool];
    return value === undefined ? [] : [{ name, key, value }];
  });
  const isSame = there.some(one => stated.every(({ key, value }) => comparable(dig(one, key)) === comparable(value)));
  return isSame ? [] : stated.map(({ name, value }) => ({ key: `ipam_config[${index}].${name}`, before: null, after: value }));
};

const SETTINGS = {
  enable_ipv6: 'EnableIPv6',
  internal: 'Internal',
  attachable: 'Attachable',
  ingress: 'Ingress',
  config_only: 'ConfigOnly',
  scope: 'Scope',
} as const;

const differences = (wanted: Args, found: Inspected): Changes => {
  const changes: Change[] = [];
  const compare = (key: string, after: Plain | undefined, before: Plain): void => {
    if (after !== undefined && after !== before) changes.push({ key, before, after });
  };
  for (const [name, key] of Object.entries(SETTINGS)) compare(name, wanted[name as keyof typeof SETTINGS], dig(found, key) ?? false);
  compare('config_from', wanted.config_from, string(dig(found, 'ConfigFrom', 'Network')));
  compare('driver', wanted.config_only === true ? 'null' : wanted.driver, dig(found, 'Driver'));
  compare('ipam_driver', wanted.ipam_driver, dig(found, 'IPAM', 'Driver'));
  for (const [name, value] of optionsOf(wanted.driver_options)) compare(`driver_options.${name}`, value, dig(found, 'Options', name));
  for (const [name, value] of labelsOf(wanted.labels)) compare(`labels.${name}`, value, dig(found, 'Labels', name));
  const given = wanted.ipam_driver_options;
  const old = record(dig(found, 'IPAM', 'Options'));
  if (given && JSON.stringify(optionsOf(given).toSorted()) !== JSON.stringify(Object.entries(old).toSorted()))
    changes.push({ key: 'ipam_driver_options', before: old, after: given });
  const pools = items(dig(found, 'IPAM', 'Config'));
  return [...changes, ...(wanted.ipam_config ?? []).flatMap((one, index) => poolChanges(one, index, pools))];
};

const CIDR = /^(?:(?:\d{1,3}\.){3}\d{1,3}\/(?:\d|[12]\d|3[0-2])|[\da-f:]+\/(?:\d|[1-9]\d|1[0-2]\d))$/i;

const plan = (wanted: Args, { found, named }: Seen): Plan => {
  const inside = Object.values(record(dig(found, 'Containers'))).map(one => string(dig(one, 'Name')));
  const isPresent = wanted.state === 'present';
  const differs = isPresent && found !== undefined ? differences(wanted, found) : [];
  const isRemoved = found !== undefined && (!isPresent || wanted.force || differs.length > 0);
  const isCreated = isPresent && (found === undefined || isRemoved);
  const there = wanted.connected.filter((name, index) => inside.includes(name) || named[index]?.container !== undefined);
  const meant = wanted.connected.length > 0 ? there : inside;
  const joining = isPresent ? meant.filter(name => isCreated || !inside.includes(name)) : [];
  const leaving = inside.filter(name => isRemoved || (!wanted.appends && !meant.includes(name)));
  const exists = found !== undefined;
  const changes = [
    ...(exists === isPresent ? [] : [{ key: 'exists', before: exists, after: isPresent }]),
    ...differs,
    ...(isRemoved && isCreated && differs.length === 0 ? [{ key: 'force', before: false, after: true }] : []),
    ...leaving.filter(name => !joining.includes(name)).map(name => ({ key: `connected.${name}`, before: true, after: false })),
    ...joining.filter(name => !inside.includes(name)).map(name => ({ key: `connected.${name}`, before: false, after: true })),
  ];
  return { changes, isRemoved, isCreated, leaving, joining };
};

/** Options of `docker network create`. */
const creation = (wanted: Args): readonly string[] => {
  const one = (option: string, value: string | boolean | undefined): readonly string[] =>
    value === undefined ? [] : [`--${option}=${value}`];
  const many = (option: string, values: readonly (readonly [string, string])[]): readonly string[] =>
    values.map(([name, value]) => `--${option}=${name}=${value}`);
  return [
    ...one('driver', wanted.config_only === true ? undefined : wanted.driver),
    ...many('opt', optionsOf(wanted.driver_options)),
    ...many('label', labelsOf(wanted.labels)),
    ...one('internal', wanted.internal),
    ...one('attachable', wanted.attachable),
    ...one('ingress', wanted.ingress),
    ...one('ipv6', wanted.enable_ipv6),
    ...one('config-only', wanted.config_only),
    ...one('scope', wanted.scope),
    ...one('config-from', wanted.config_from),
    ...one('ipam-driver', wanted.ipam_driver),
    ...many('ipam-opt', optionsOf(wanted.ipam_driver_options ?? {})),
    ...(wanted.ipam_config ?? []).flatMap(({ subnet, iprange, gateway, aux_addresses }) => [
      ...one('subnet', subnet),
      ...one('ip-range', iprange),
      ...one('gateway', gateway),
      ...many('aux-address', optionsOf(aux_addresses ?? {})),
    ]),
  ];
};

/** community.docker.docker_network. */
export const dockerNetwork = definePrepared<Seen, Wanted, Plan>()({
  name: 'docker_network',
  collections: ['community.docker'],
  summary: 'Manage a Docker network and its connected containers.',
  args,
  aliases: { network_name: 'name', containers: 'connected', incremental: 'appends' },
  disruptive: true,
  reach: 'world',
  prepare(params, { check }): Wanted {
    for (const { subnet = 'None' } of params.ipam_config ?? [])
      if (!CIDR.test(subnet)) throw new KplayError('E_ARGS', `"${subnet}" is not a valid CIDR`);
    labelsOf(params.labels);
    return { ...params, check };
  },

  observe: ({ name, connected, state }) => ({
    found: { kind: network, subject: name },
    named: state === 'absent' ? [] : connected.map(each => containerProbe(each)),
  }),
  analyze: (wanted, { found, named }) => plan(wanted, { found: isCalled(found, wanted.name) ? found : undefined, named }),
  disturbs: (_wanted, _seen, { leaving }) => leaving.length > 0,

  act(wanted, { found }, { isRemoved, isCreated, leaving, joining }) {
    const { name } = wanted;
    const isSwarms = dig(found, 'Scope') === 'swarm';
    const acts = [
      ...leaving.map(each => sh`docker network disconnect -f ${name} ${each}`),
      ...(isRemoved ? [sh`docker network rm ${name}`] : []),
      // The swarm takes its time.
      ...(isRemoved && isSwarms ? [sh`while docker network inspect ${name} 2>/dev/null; do sleep 1; done`] : []),
      ...(isCreated ? [sh`docker network create ${creation(wanted)} ${name}`] : []),
      ...joining.map(each => sh`docker network connect ${name} ${each}`),
    ];
    const look = wanted.state === 'present' ? sh`docker network inspect ${name}` : ':';
    return [{ script: ['set -e', '{', ...acts, '} >&2', look].join('\n') }];
  },

  result({ name, driver, config_only, state, check }, { found }, { isRemoved, isCreated, leaving, joining }, outputs): Fields {
    const actions = [
      ...(isRemoved ? leaving.map(each => `Disconnected container ${each}`) : []),
      ...(isRemoved ? [`Removed network ${name}`] : []),
      ...(isCreated ? [`Created network ${name} with driver ${config_only === true ? 'null' : driver}`] : []),
      ...joining.map(each => `Connected container ${each}`),
      ...(isRemoved ? [] : leaving.map(each => `Disconnected container ${each}`)),
    ];
    return {
      ...((check || state === 'absent') && { actions }),
      ...(state === 'present' && { network: inspected(outputs?.at(-1)) ?? found ?? null }),
    };
  },
});

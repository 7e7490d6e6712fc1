import { firewallCommands } from '../firewall/commands.ts';
import type { ClusterNetwork } from '../firewall/ports.ts';
import { getItem } from '../../ansible/value/access.ts';
import { evaluationError, requireDefined } from '../../ansible/value/errors.ts';
import { isTruthy, typeName } from '../../ansible/value/kinds.ts';
import { str } from '../../ansible/value/repr.ts';
import type { Value } from '../../ansible/value/value.ts';
import { defineFilter } from '../../ansible/template/filters/define.ts';

/** `GROUP,HOST,ADDRESS`, between spaces. */
const MEMBER = /(\w+),([^\s,]+),(\S*)/g;

const networkOf = (input: Value): ClusterNetwork => {
  const field = (name: string): Value => requireDefined(getItem(input, name));
  const text = (name: string): string => str(field(name));
  const list = (name: string): readonly string[] => {
    const items = field(name);
    if (!Array.isArray(items)) throw evaluationError(`${name} must be a list, not ${typeName(items)}`);
    return items.map(item => str(item));
  };
  const members = Array.from(text('members').matchAll(MEMBER), ([, group, host = '', address = '']) => ({ group, host, address }));
  const hostsOf = (name: string): readonly string[] => members.filter(({ group }) => group === name).map(({ host }) => host);
  return {
    addresses: Object.fromEntries(members.map(({ host, address }) => [host, address])),
    etcds: hostsOf('etcds'),
    masters: hostsOf('masters'),
    nodes: hostsOf('nodes'),
    layers: list('layers'),
    apiPort: text('apiPort'),
    vipPort: text('vipPort'),
    kubeletPort: text('kubeletPort'),
    vxlanPort: text('vxlanPort'),
    hasCilium: isTruthy(field('hasCilium')),
    hasMetallb: isTruthy(field('hasMetallb')),
    nodePorts: text('nodePorts'),
    podCidr: text('podCidr'),
    serviceCidr: text('serviceCidr'),
    platform: {
      cephs: hostsOf('cephs'),
      registries: hostsOf('registries'),
      ingresses: hostsOf('ingresses'),
      monitored: hostsOf('monitored'),
      metricsServers: hostsOf('metricsServers'),
      registryPort: text('registryPort'),
      registryPeerPort: text('registryPeerPort'),
      ingressPorts: list('ingressPorts'),
      metricsPorts: list('metricsPorts'),
      gossipPort: text('gossipPort'),
      exporterPort: text('exporterPort'),
    },
  };
};

/** `report | kplay.cluster.firewall_commands(host, network)`. */
export const firewallCommandsFilter = defineFilter(
  ['host', 'network'],
  (report, [host = null, network = null]) => [...firewallCommands(str(requireDefined(report)), str(host), networkOf(network))],
  2,
);

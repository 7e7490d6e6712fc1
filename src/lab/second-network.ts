import { addressNumber, addressText } from '../cluster/ipv4.ts';
import { KplayError } from '../model/errors.ts';
import { sh } from '../hosts/shell/sh.ts';
import type { Host, Lab } from './lab.ts';
import { parseNetwork } from './lab.ts';

/** A host's address in a second network, with the prefix length: at the same offset as in the lab's. Fails with E_USAGE. */
export const secondAddressOf = (lab: Lab, host: Host, cidr: string): string => {
  const [network, prefix] = parseNetwork(cidr, '--second-network');
  const larger = 2 ** (32 - Math.min(prefix, lab.prefix));
  if (Math.floor(network / larger) === Math.floor(lab.network / larger)) {
    const message = `--second-network ${cidr} overlaps the lab's network ${addressText(lab.network)}/${lab.prefix}`;
    throw new KplayError('E_USAGE', message, { hint: 'choose other addresses' });
  }
  const offset = addressNumber(host.address) - lab.network;
  if (offset > 2 ** (32 - prefix) - 2) {
    throw new KplayError('E_USAGE', `--second-network ${cidr} has no address for ${host.name}`, { hint: 'choose a shorter prefix' });
  }
  return `${addressText(network + offset)}/${prefix}`;
};

/** Both interfaces are on the lab's bridge, so each must answer ARP for its own addresses only. */
export const secondInterfaceScript = (address: string): string => sh`echo 1 >/proc/sys/net/ipv4/conf/all/arp_ignore
ip link add host1 link host0 type macvlan mode bridge
ip address add ${address} dev host1
ip link set host1 up
`;

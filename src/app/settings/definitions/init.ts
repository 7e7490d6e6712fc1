import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** `kplay init`. */
export const newCluster = group(
  {
    vip: { type: type.text, flag: '--vip <address>', help: 'a free address for the API; required with several control plane nodes' },
    controlPlanes: {
      type: type.atLeast(1),
      flag: '--control-planes <n>',
      help: 'the first n hosts are control plane nodes (default: 3, or 1 with fewer hosts)',
    },
    network: { type: type.text, flag: '--network <cidr>', help: "the network for cluster traffic (default: the VIP's)" },
    kubeVersion: { type: type.text, flag: '--kube-version <version>', help: 'the Kubernetes version (default: the newest supported)' },
    directory: { type: type.path, flag: '--directory <directory>', help: 'where to write the inventory (default: inventories)' },
  },
  'Cluster:',
);

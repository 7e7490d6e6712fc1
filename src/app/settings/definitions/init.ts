import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** `kplay init`. */
export const newCluster = group(
  {
    vip: {
      type: type.text,
      flag: '--vip <address>',
      help: 'unused address for the virtual IP (VIP) of the Kubernetes API; required with several control plane nodes',
    },
    controlPlanes: {
      type: type.atLeast(1),
      flag: '--control-planes <n>',
      help: 'use the first n hosts as control plane nodes (default: 3, or 1 with fewer than 3 hosts)',
    },
    network: { type: type.text, flag: '--network <cidr>', help: 'network for cluster traffic (default: the network of the VIP)' },
    kubeVersion: { type: type.text, flag: '--kube-version <version>', help: 'Kubernetes version (default: the newest supported)' },
    platform: {
      type: type.list,
      flag: '--platform <parts>',
      help: 'platform parts to add, separated by commas: storage, registry, ingress, addons, metrics, logs, delivery',
    },
    directory: { type: type.path, flag: '--directory <directory>', help: 'directory for the inventory (default: inventories)' },
  },
  'Cluster:',
);

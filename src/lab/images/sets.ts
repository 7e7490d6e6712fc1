/** What images are made for: etcd's operations, a cluster, one that kubeadm makes, Nodes without hosts, shards, and each part of the platform. */
export const IMAGE_SETS = [
  'etcd',
  'kubernetes',
  'kubeadm',
  'kwok',
  'node',
  'registry',
  'storage',
  'ingress',
  'addons',
  'metrics',
  'logs',
  'delivery',
] as const;
export type ImageSet = (typeof IMAGE_SETS)[number];

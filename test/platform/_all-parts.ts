import { NETWORK } from '../cluster/_cluster.ts';
import { FRUGAL_CEPH } from './_platform.ts';
import { DELIVERY } from './_shop.ts';
import { INGRESS } from './_visitors.ts';

export const PARTS = ['storage', 'registry', 'ingress', 'addons', 'metrics', 'logs', 'delivery'] as const;

/** What an inventory says to have all parts on, and small enough for one machine. */
export const ALL_PARTS = {
  platform_parts: PARTS,
  ceph_osd_memory: '1G',
  ceph_config: { ...FRUGAL_CEPH, mds_beacon_grace: 60 },
  registry_address: `${NETWORK}.102`,
  registry_volume: '/mnt/cephfs/registry',
  registry_users: { builder: 'pushes the images' },
  ...INGRESS,
  logs_indexers: 1,
  logs_java_options: ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'],
  logs_store_settings: { 'cluster.routing.allocation.disk.threshold_enabled': false },
  ...DELIVERY,
};

import { type Filters, withCollection } from '../../ansible/template/filters/define.ts';
import { firewallCommandsFilter } from './firewall.ts';
import { hardeningFilters } from './hardening.ts';
import { networkFilters } from './network.ts';
import { platformFilters } from './platform.ts';
import { clusterRunbookFilters } from './runbooks.ts';
import { versionFilters } from './versions.ts';

/** How the runbooks call the decisions in src/cluster, as `kplay.cluster.NAME`. */
export const clusterFilters: Filters = withCollection('kplay.cluster', {
  ...clusterRunbookFilters,
  ...hardeningFilters,
  ...networkFilters,
  ...platformFilters,
  ...versionFilters,
  firewall_commands: firewallCommandsFilter,
});

import { CLUSTERS, MACHINES, asCluster, asMachine } from '../../app/operator/resources.ts';
import { inventoryOf, machinesOf } from '../../app/operator/inventory.ts';
import { KplayError } from '../../model/errors.ts';
import { type KubeconfigOptions, kubeconfigOf, withLocalApi } from '../../app/connections/local-api.ts';
import type { System } from '../../app/system.ts';

/** `kplay machines`: the output of an inventory script's --list. It includes all host variables, so --host is never needed. */
export const printMachines = async (name: string, flags: KubeconfigOptions, system: System): Promise<number> => {
  const { namespace } = flags;
  const { signal } = new AbortController();
  const inventory = await withLocalApi(kubeconfigOf(flags, system.env), signal, async api => {
    const cluster = await api.get({ resource: CLUSTERS, name, namespace });
    if (!cluster)
      throw new KplayError('E_INVENTORY', `Cluster ${namespace}/${name} was not found`, {
        hint: 'list Clusters with: kubectl get clusters.kplay.dev -A',
      });
    const machines = await api.list(MACHINES, { namespace });
    const declared = asCluster(cluster);
    return inventoryOf(declared, machinesOf(declared, machines.map(asMachine)));
  });
  system.stdout.write(`${JSON.stringify(inventory, null, 2)}\n`);
  return 0;
};

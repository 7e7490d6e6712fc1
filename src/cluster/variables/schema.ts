import { convergeVariables, deliveryVariables, platformArguments, testClusterVariables, trafficVariables } from './applications.ts';
import { chartVariables } from './charts.ts';
import { artifactVariables, hostVariables, imageVariables } from './hosts.ts';
import { clusterVariables, etcdVariables, networkVariables, nodeVariables, pkiVariables } from './kubernetes.ts';
import { podNetworkVariables } from './networks.ts';
import { logsVariables, metricsVariables } from './observability.ts';
import { backupVariables, checkVariables, maintenanceVariables, runbookArguments } from './operations.ts';
import { addonVariables, ingressVariables, platformVariables, registryVariables, storageVariables } from './platform.ts';
import { securityVariables } from './security.ts';
import { type Variable, type Variables, variableTypes } from './types.ts';

export type VariableSchema = ReadonlyMap<string, Variable>;

/** The variables of the platform and of the applications' runbooks, by section of the reference. */
export const platformSections = (types = variableTypes()): Readonly<Record<string, Variables>> => ({
  Platform: platformVariables(types),
  'Helm charts': chartVariables(),
  Storage: storageVariables(types),
  'Image registry': registryVariables(types),
  Ingress: ingressVariables(types),
  'Add-ons': addonVariables(types),
  'Metrics and alerts': metricsVariables(types),
  Logs: logsVariables(types),
  'Applications and continuous delivery': deliveryVariables(types),
  'Traffic between clusters': trafficVariables(types),
  'Test clusters': testClusterVariables(types),
  'Scheduled drift repair': convergeVariables(types),
  'Arguments of the platform and application runbooks': platformArguments(types),
});

/** The public variables of the cluster runbooks, by section of the reference. Their defaults are in the roles. */
export const variableSections = (): Readonly<Record<string, Variables>> => {
  const types = variableTypes();
  return {
    Cluster: clusterVariables(types),
    Network: networkVariables(types),
    'Pod network, tenants and load balancers': podNetworkVariables(types),
    Nodes: nodeVariables(types),
    'Operating system and container runtime': hostVariables(types),
    Artifacts: artifactVariables(types),
    Images: imageVariables(types),
    etcd: etcdVariables(types),
    Security: securityVariables(types),
    Certificates: pkiVariables(types),
    'Preflight, smoke test and status': checkVariables(types),
    'Upgrades and drains': maintenanceVariables(types),
    Backups: backupVariables(types),
    'Runbook arguments': runbookArguments(types),
    ...platformSections(types),
  };
};

/** The variables of the inventory, and the arguments of these runbooks (file names). */
export const variableSchema = (runbooks: readonly string[] = []): VariableSchema =>
  new Map(
    Object.values(variableSections())
      .flatMap(section => Object.entries(section))
      .filter(([, variable]) => variable.runbooks?.some(name => runbooks.includes(name)) ?? true),
  );

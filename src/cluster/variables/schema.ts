import { artifactVariables, hostVariables, imageVariables } from './hosts.ts';
import { clusterVariables, etcdVariables, networkVariables, nodeVariables, pkiVariables } from './kubernetes.ts';
import { backupVariables, checkVariables, maintenanceVariables, runbookArguments } from './operations.ts';
import { type Variable, type Variables, variableTypes } from './types.ts';

export type VariableSchema = ReadonlyMap<string, Variable>;

/** The public variables of the cluster runbooks, by section of the reference. Their defaults are in the roles. */
export const variableSections = (): Readonly<Record<string, Variables>> => {
  const types = variableTypes();
  return {
    Cluster: clusterVariables(types),
    Network: networkVariables(types),
    Nodes: nodeVariables(types),
    'Operating system and container runtime': hostVariables(types),
    Artifacts: artifactVariables(types),
    Images: imageVariables(types),
    etcd: etcdVariables(types),
    Certificates: pkiVariables(types),
    'Preflight, smoke test and status': checkVariables(types),
    'Upgrades and drains': maintenanceVariables(types),
    Backups: backupVariables(types),
    'Runbook arguments': runbookArguments(types),
  };
};

/** The variables of the inventory, and the arguments of these runbooks (file names). */
export const variableSchema = (runbooks: readonly string[] = []): VariableSchema =>
  new Map(
    Object.values(variableSections())
      .flatMap(section => Object.entries(section))
      .filter(([, variable]) => variable.runbooks?.some(name => runbooks.includes(name)) ?? true),
  );

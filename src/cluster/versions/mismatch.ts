import { isBefore } from './version.ts';

/** Why hosts cannot join API servers that run these versions with this `kube_version`, and what to do. Undefined if they can. */
export const versionMismatch = (running: readonly string[], wanted: string): string | undefined => {
  const versions = [...new Set(running)].toSorted();
  const [only] = versions;
  if (versions.length === 1 && only === wanted) return undefined;
  const state = `the API servers run ${versions.join(', ') || 'an unknown version'}, and kube_version is ${wanted}`;
  if (only === undefined) return `${state}: check them with kplay status`;
  if (versions.length > 1) return `${state}: finish the upgrade first (kplay run upgrade.yaml)`;
  if (isBefore(wanted, only)) return `${state}: the inventory is behind the cluster. Set kube_version=${only} in the inventory`;
  return `${state}: upgrade the cluster first (kplay run upgrade.yaml), or set kube_version=${only}`;
};

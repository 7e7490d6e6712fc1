import { quote } from '../../../hosts/shell/sh.ts';

/** A runbook that has finished without a failure. */
export interface FinishedRunbook {
  /** Its file name, such as `site.yaml`. */
  readonly runbook: string;
  /** The values of `-i`. */
  readonly inventory: readonly string[];
  /** The hosts of its last phase. */
  readonly hosts: readonly string[];
  /** The names of the variables set with `-e`. */
  readonly extraVars: readonly string[];
}

export interface NextStep {
  readonly purpose: string;
  readonly command?: string;
}

const CREATES_CLUSTER = /^(site|k8s|recover)\./;
const CHANGES_CLUSTER =
  /^(upgrade|rollback|migrate|patch|reboot|renew|replace|scale|encrypt|upkeep|uncordon|fence|platform|etcd-replace|etcd-restore)\b/;
const CHANGES_APPS = /^(deploy|traffic)\./;
const CORDONS = /^(drain|cordon)\./;
const VERSION_VARIABLES: readonly string[] = ['kube_version', 'etcd_version'];

/** What an operator usually does next. Runbooks that are not listed here print their own result. */
export const nextSteps = ({ runbook, inventory, hosts, extraVars }: FinishedRunbook): readonly NextStep[] => {
  const kplay = (command: string, ...options: readonly string[]): string =>
    ['kplay', command, ...[...inventory.flatMap(source => ['-i', source]), ...options].map(quote)].join(' ');
  const status = { purpose: "Check the cluster's health", command: kplay('status') };
  const versions = VERSION_VARIABLES.filter(name => extraVars.includes(name));
  const pin =
    versions.length === 0 ? [] : [{ purpose: `Set ${versions.join(' and ')} in the inventory, so that later runs keep this version.` }];
  if (CREATES_CLUSTER.test(runbook)) return [...pin, { purpose: 'Get a kubeconfig', command: kplay('kubeconfig') }, status];
  if (CHANGES_CLUSTER.test(runbook)) return [...pin, status];
  if (CHANGES_APPS.test(runbook)) return [{ purpose: 'Check the applications', command: kplay('status', '--apps') }];
  if (!CORDONS.test(runbook)) return [];
  return [{ purpose: 'Return the nodes to service', command: kplay('run uncordon.yaml', '-e', `node=${hosts.join(',')}`) }];
};

import { problemIf, type Problems, settingProblems, type Settings } from './settings.ts';

export interface TestClusterFacts {
  readonly name: string;
  /** A kubeconfig or the inventory names the cluster that runs it. */
  readonly hasHostCluster: boolean;
  /** The variables that select its images are set. */
  readonly hasImages: boolean;
}

export const testClusterProblems = (settings: Settings, { name, hasHostCluster, hasImages }: TestClusterFacts): Problems => [
  ...problemIf(
    !/^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/.test(name),
    'Name the test cluster with -e cluster=NAME: at most 63 lowercase letters, digits and -, as for a namespace',
  ),
  ...settingProblems(settings),
  ...problemIf(!hasHostCluster, "No cluster to run the test cluster in. Set KUBECONFIG, or pass a cluster's inventory with -i"),
  ...problemIf(
    settings['state'] === 'present' && !hasImages,
    'No images are selected. Without an inventory, pass -e kube_defaults=2 -e kube_version=1.37.3 for upstream images, ' +
      'or -e registry=registry:5000 -e kube_version=1.34.3 -e etcd_version=3.5.35 for your own',
  ),
];

import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** `kplay run`. */
export const sharding = group(
  {
    shards: {
      type: type.atLeast(1),
      flag: '--shards <n>',
      help: 'split the hosts across this many Kubernetes pods',
      conflicts: ['plan', 'resume', 'step'],
    },
    shardImage: { type: type.text, flag: '--shard-image <image>', help: 'container image for the pods; needs Node.js 22.18 or later' },
    shardWith: {
      type: type.repeatedPath,
      flag: '--shard-with <path>',
      help: 'extra file or directory to copy to the pods, such as an SSH key or known_hosts; repeatable',
    },
    shardKubeconfig: {
      type: type.path,
      flag: '--shard-kubeconfig <file>',
      help: 'kubeconfig of the cluster that runs the pods (default: $KUBECONFIG or ~/.kube/config)',
    },
    shardNamespace: { type: type.text, flag: '--shard-namespace <name>', help: 'namespace for the pods (default: default)' },
  },
  'Sharding large runs (docs/guides/shards.md):',
);

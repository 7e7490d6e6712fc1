import { group } from '../option.ts';
import * as type from '../value-types.ts';

/** `kplay run`. */
export const sharding = group(
  {
    shards: {
      type: type.atLeast(1),
      flag: '--shards <n>',
      help: 'run in so many pods of Kubernetes, each with a part of the hosts',
      conflicts: ['plan', 'resume', 'step'],
    },
    shardImage: { type: type.text, flag: '--shard-image <image>', help: 'of the pods: any with Node.js 22.18 or later' },
    shardWith: {
      type: type.repeatedPath,
      flag: '--shard-with <path>',
      help: 'a file or folder that they need beside the project: a key, known_hosts',
    },
    shardKubeconfig: {
      type: type.path,
      flag: '--shard-kubeconfig <file>',
      help: 'of their cluster; otherwise $KUBECONFIG or ~/.kube/config',
    },
    shardNamespace: { type: type.text, flag: '--shard-namespace <name>', help: 'where they run (default: default)' },
  },
  'Beyond one controller (docs/guides/shards.md):',
);

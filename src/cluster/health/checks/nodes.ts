import type { Node } from '../../kubernetes/node.ts';
import { clusterCheck, hostCheck } from '../check.ts';
import { REPAIR_PKI } from '../commands.ts';
import { isApiReady, isBlank } from '../state.ts';

export const cordonText = ({ cordonOwner }: Node): string => (cordonOwner === undefined ? 'cordoned' : `cordoned by ${cordonOwner}`);

export const nodeListReadable = clusterCheck('node-list', ({ hosts, hasNodeList, nodeListError }) => {
  // Only root can read the kubeconfig.
  if (hasNodeList || !hosts.some(host => isApiReady(host) && host.unprivilegedUser === undefined)) return undefined;
  const cause = nodeListError?.replaceAll(/\s+/g, ' ') ?? 'no response';
  return { severity: 'error', message: `cannot list the Nodes through any control plane node: ${cause}`, command: REPAIR_PKI };
});

export const nodeReinstalled = hostCheck('node-reinstalled', host => {
  if (host.node === undefined || !isBlank(host)) return undefined;
  return {
    severity: 'error',
    message: 'the Node is registered, but the host has no cluster components',
    command: `run replace.yaml -e lost=${host.name}`,
  };
});

export const nodeReady = hostCheck('node-ready', host => {
  if (host.node === undefined || host.node.isReady || isBlank(host)) return undefined;
  return {
    severity: 'error',
    message: 'the Node is NotReady',
    command: hosts => `exec ${hosts} -m shell -a 'systemctl status kubelet || docker logs --tail 20 kubelet'`,
  };
});

export const nodeRegistered = hostCheck('node-registered', (host, { hasNodeList }) => {
  if (!hasNodeList || !host.spec.isNode || host.node !== undefined) return undefined;
  return {
    severity: 'error',
    message: 'not registered as a Node',
    command: isBlank(host) ? hosts => `run scale-out.yaml -e new=${hosts}` : 'run site.yaml',
  };
});

export const nodeCordoned = hostCheck('node-cordoned', ({ node }) => {
  if (node?.isCordoned !== true) return undefined;
  return {
    severity: 'warning',
    message: `the Node is ${cordonText(node)}${node.cordonRun === undefined ? '' : ` (run ${node.cordonRun})`}`,
    command: hosts => `run uncordon.yaml -e node=${hosts}`,
  };
});

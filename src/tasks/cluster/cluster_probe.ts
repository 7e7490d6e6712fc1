import { connectivityScript, planProbes } from '../../cluster/preflight/connectivity.ts';
import { connectivity } from '../../cluster/preflight/inspection.ts';
import { argsOf, listOf, optional, str } from '../arguments/args.ts';
import { defineAction } from '../arguments/define.ts';
import { clusterArg, clusterOf } from './preflight-args.ts';

export const clusterProbePlan = defineAction({
  name: 'cluster_probe_plan',
  summary: 'Choose the connections that each host is to probe. Returns `probes`: the arguments of `cluster_probe` by host.',
  args: argsOf(() => ({ cluster: clusterArg() })),
  run: ({ cluster }) => ({
    changed: false,
    probes: Object.fromEntries([...planProbes(clusterOf(cluster))].map(([host, plan]) => [host, { ...plan }])),
  }),
});

const endpoint = () => str.refine(text => /^\d+(\.\d+){3}:\d+$/.test(text), 'expected an IPv4 address and a port, such as 10.0.0.11:6443');

export const clusterProbe = defineAction({
  name: 'cluster_probe',
  summary: 'Probe from a host whether TCP ports are blocked and a VIP is free. Returns `output` for `cluster_preflight`.',
  args: argsOf(() => ({
    targets: listOf(endpoint()).describe('`ADDRESS:PORT` to connect to. A refused connection counts as open.'),
    vip: optional(endpoint()).describe("`ADDRESS:PORT` of an address in the host's subnet for which no machine should answer ARP."),
  })),
  usesHost: true,
  async run({ targets, vip }, context) {
    const subject = connectivityScript({ targets, ...(vip !== undefined && { vip }) });
    return { changed: false, output: await context.observe<string>({ kind: connectivity, subject }) };
  },
});

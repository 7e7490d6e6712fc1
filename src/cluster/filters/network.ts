import * as z from 'zod';
import { type Filters, defineFilter } from '../../ansible/template/filters/define.ts';
import { fromPlain, type Value } from '../../ansible/value/value.ts';
import { type Fields, isFields, type Plain } from '../../model/json.ts';
import { ciliumObjects } from '../network/cilium.ts';
import { isInPool, metallbObjects, poolOf } from '../network/metallb.ts';
import { tenantPolicies } from '../network/tenants.ts';
import { tenantsSchema } from '../variables/networks.ts';
import { parsed, textOf, textsOf } from './arguments.ts';

const policies = defineFilter(
  ['cluster'],
  (input, [settings = null]) => {
    const texts = z.array(z.string());
    const cluster = parsed(
      'cluster',
      settings,
      z.object({ trusted: texts, pod_cidrs: texts, node_cidrs: texts, has_cilium: z.boolean(), kube_version: z.string() }),
    );
    const tenants = Object.entries(parsed('kube_tenants', input, tenantsSchema())).map(
      ([name, tenant]) => [name, { joined: tenant?.joined ?? [], public: tenant?.public ?? false, bandwidth: tenant?.bandwidth }] as const,
    );
    const { trusted, pod_cidrs: podCidrs, node_cidrs: nodeCidrs, has_cilium: hasCilium, kube_version: kubeVersion } = cluster;
    return fromPlain(tenantPolicies(new Map(tenants), { trusted, podCidrs, nodeCidrs, hasCilium, kubeVersion }));
  },
  1,
);

const objectsOf = (what: string, input: Value): readonly Fields[] =>
  parsed(what, input, z.array(z.custom<Fields>(value => isFields(value as Plain))));

const metallb = defineFilter(
  ['controller_image', 'speaker_image'],
  (input, [controller = '', speaker = '']) => {
    const objects = objectsOf('manifest of MetalLB', input);
    return fromPlain(metallbObjects(objects, { controller: textOf(controller), speaker: textOf(speaker) }));
  },
  2,
);

export const networkFilters: Filters = {
  cilium_objects: defineFilter([], input => fromPlain(ciliumObjects(objectsOf('chart of Cilium', input)))),
  is_in_pool: defineFilter(['pool'], (address, [pool = []]) => isInPool(textOf(address), textsOf(pool)), 1),
  metallb_objects: metallb,
  metallb_pool: defineFilter([], entries => [...poolOf(textsOf(entries))]),
  tenant_policies: policies,
};

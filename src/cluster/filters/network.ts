import * as z from 'zod';
import { type Filters, defineFilter } from '../../ansible/template/filters/define.ts';
import { fromPlain } from '../../ansible/value/value.ts';
import { type Fields, isFields, type Plain } from '../../model/json.ts';
import { metallbObjects, poolOf } from '../network/metallb.ts';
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
      z.object({ trusted: texts, pod_cidrs: texts, node_cidrs: texts, kube_version: z.string() }),
    );
    const tenants = Object.entries(parsed('kube_tenants', input, tenantsSchema())).map(
      ([name, tenant]) => [name, { joined: tenant?.joined ?? [], public: tenant?.public ?? false, bandwidth: tenant?.bandwidth }] as const,
    );
    const { trusted, pod_cidrs: podCidrs, node_cidrs: nodeCidrs, kube_version: kubeVersion } = cluster;
    return fromPlain(tenantPolicies(new Map(tenants), { trusted, podCidrs, nodeCidrs, kubeVersion }));
  },
  1,
);

const metallb = defineFilter(
  ['controller_image', 'speaker_image'],
  (input, [controller = '', speaker = '']) => {
    const objects = parsed('manifest of MetalLB', input, z.array(z.custom<Fields>(value => isFields(value as Plain))));
    return fromPlain(metallbObjects(objects, { controller: textOf(controller), speaker: textOf(speaker) }));
  },
  2,
);

export const networkFilters: Filters = {
  metallb_objects: metallb,
  metallb_pool: defineFilter([], entries => [...poolOf(textsOf(entries))]),
  tenant_policies: policies,
};

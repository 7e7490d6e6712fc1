import * as z from 'zod';
import { type Service, services } from '../../hosts/probes/system/services.ts';
import { defineModule } from '../arguments/define.ts';

/** ansible.builtin.service_facts: what services there are and how they fare, as the fact `services`. */
export const serviceFacts = defineModule<readonly Service[]>()({
  name: 'service_facts',
  summary: "Gather the host's services and their states.",
  args: z.strictObject({}),
  reach: 'host',
  gathersFacts: true,
  observe: () => ({ kind: services, subject: '' }),
  analyze: () => [],
  act: () => [],
  result: (_params, seen) =>
    seen.length === 0
      ? { skipped: true, msg: 'Failed to find any services. This can be due to privileges or some other configuration issue.' }
      : { ansible_facts: { services: Object.fromEntries(seen.map(service => [service.name, { ...service }])) } },
});

import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { Fields } from '../../model/json.ts';

/** The chart's mark on the Secrets whose keys it generates at random. */
const RANDOM_LABEL = 'cilium.io/helm-template-non-idempotent';

/** The rendered chart's objects. Fails with E_ARGS if some would differ in each run, which would replace a CA under running agents. */
export const ciliumObjects = (objects: readonly Fields[]): readonly Fields[] => {
  const schema = z.object({ metadata: z.object({ name: z.string(), labels: z.object({ [RANDOM_LABEL]: z.literal('true') }) }) });
  const random = objects.flatMap(object => schema.safeParse(object).data?.metadata.name ?? []);
  if (random.length === 0) return objects;
  throw new KplayError('E_ARGS', `with these cilium_values, each run would generate new keys for the Secrets ${random.join(', ')}`, {
    hint: 'under hubble or clustermesh.apiserver, set tls.auto.method to certmanager, or set tls.auto.enabled to false and create the Secrets',
  });
};

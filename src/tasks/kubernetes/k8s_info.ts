import type * as z from 'zod';
import { Kubernetes } from '../../cluster/kubernetes/client.ts';
import type { Manifest } from '../../cluster/kubernetes/manifest.ts';
import { isReady } from '../../cluster/kubernetes/ready.ts';
import { pollUntil } from '../../cluster/kubernetes/poll.ts';
import { Wakeups } from '../../cluster/kubernetes/wakeups.ts';
import { KplayError } from '../../model/errors.ts';
import { argsOf, list, optional, str } from '../arguments/args.ts';
import { defineApi } from '../arguments/define.ts';
import { accessArgs, collections, conditionOf, environment, patienceOf, waitArgs } from './arguments.ts';

const args = argsOf(() => ({
  kind: str.describe('The kind of the objects, or its plural, singular or short name.'),
  api_version: str.default('v1').describe('Its API version.'),
  name: optional(str).describe('Return only the object with this name.'),
  namespace: optional(str).describe('Return only objects in this namespace.'),
  label_selectors: list.default([]).describe('Label selectors: `app=web`, `tier in (a, b)`, `!old`.'),
  field_selectors: list.default([]).describe('Field selectors: `status.phase=Running`.'),
  ...waitArgs,
  ...accessArgs,
}));
type Args = z.output<typeof args>;

/** Undefined if the API does not serve the kind. */
type Seen = readonly Manifest[] | undefined;

const look = async (params: Args, api: Kubernetes): Promise<Seen> => {
  const resource = await api.resource(params.api_version, params.kind);
  if (resource === undefined) return undefined;
  const { name, namespace, label_selectors: labelSelectors, field_selectors } = params;
  const fieldSelectors = [...field_selectors, ...(name === undefined ? [] : [`metadata.name=${name}`])];
  const found = (through: Kubernetes): Promise<readonly Manifest[]> =>
    through.list(resource, { namespace, labelSelectors, fieldSelectors });
  if (!params.wait) return found(api);
  api.tunnel.waiting(`waiting for ${resource.kind}${name === undefined ? '' : ` ${name}`}`);
  let last: readonly Manifest[] = [];
  // Without a name, each change of any object would list all of them again.
  using wakeups = new Wakeups(api, resource, { namespace, fieldSelectors });
  const limits = { ...patienceOf(params), ...(name !== undefined && { pause: wakeups.pauseFor(name) }) };
  const ready = await pollUntil(api, limits, async limited => {
    last = await found(limited);
    return last.length > 0 && last.every(object => isReady(object, conditionOf(params))) ? last : undefined;
  });
  // As in kubernetes.core, finding nothing is not a failure, but an object that does not become ready is.
  if (ready !== undefined || last.length === 0) return last;
  throw new KplayError(
    'E_TIMEOUT',
    `Failed to gather information about ${resource.kind}(s) even after waiting for ${params.wait_timeout} seconds`,
  );
};

export const k8sInfo = defineApi({
  name: 'k8s_info',
  collections,
  summary: 'Get or list Kubernetes objects.',
  args,
  environment,
  aliases: { api: 'api_version', version: 'api_version' },
  prepare: (params: Args) => params,
  connect: (params, tunnel) => Kubernetes.connect(tunnel, params),
  observe: look,
  analyze: () => [],
  act: () => Promise.resolve(),
  result: ({ api_version, kind }, seen) => {
    if (seen !== undefined) return { resources: seen, api_found: true };
    const msg = `Failed to find API for resource with apiVersion "${api_version}" and kind "${kind}"`;
    return { resources: [], api_found: false, msg };
  },
});

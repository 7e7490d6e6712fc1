import { isBefore } from '../versions/version.ts';

/**
 * The APIs that clients have requested and that `version` no longer serves, as GROUP/VERSION/RESOURCE. Each sample is the labels of the
 * metric apiserver_requested_deprecated_apis: `group="policy",removed_release="1.25",resource="podsecuritypolicies",version="v1beta1"`.
 */
export const removedApis = (samples: readonly string[], version: string): readonly string[] =>
  samples.flatMap(sample => {
    const labels = new Map([...sample.matchAll(/([a-z_]+)="([^"]*)"/g)].map(([, name, value]) => [name, value]));
    const removedIn = labels.get('removed_release');
    if (!removedIn || isBefore(version, removedIn)) return [];
    return [['group', 'version', 'resource'].flatMap(name => labels.get(name) || []).join('/')];
  });

export interface Webhook {
  /** CONFIGURATION/WEBHOOK. */
  readonly name: string;
  readonly failurePolicy: string;
  /** NAMESPACE/NAME. Undefined for a webhook that is called by URL. */
  readonly service: string | undefined;
}

export interface EndpointSlice {
  /** NAMESPACE/NAME. */
  readonly service: string;
  /** The ready condition of each endpoint. Kubernetes treats a missing one as true. */
  readonly ready: readonly (boolean | undefined)[];
}

/** The admission webhooks that reject every request they match: their failure policy is Fail, and their Service has no ready endpoint. */
export const unavailableWebhooks = (webhooks: readonly Webhook[], slices: readonly EndpointSlice[]): readonly string[] => {
  const available = new Set(slices.filter(({ ready }) => ready.some(isReady => isReady !== false)).map(({ service }) => service));
  const unavailable = webhooks.filter(
    ({ failurePolicy, service }) => failurePolicy === 'Fail' && service !== undefined && !available.has(service),
  );
  return [...new Set(unavailable.map(({ name }) => name))];
};

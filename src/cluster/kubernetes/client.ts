import type { Duplex } from 'node:stream';
import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import type { ApiTunnel } from '../../model/api-tunnel.ts';
import { ApiError } from './api-error.ts';
import { readKubeconfig } from './kubeconfig.ts';
import { type ApiRequest, Requests, type RequestLimits } from './requests.ts';
import type { Manifest } from './manifest.ts';

/** One kind of object, and where the API serves it. */
export interface Resource {
  readonly apiVersion: string;
  readonly kind: string;
  readonly plural: string;
  readonly namespaced: boolean;
}
export interface ObjectRef {
  readonly resource: Resource;
  readonly name: string;
  /** Required if the resource is namespaced. */
  readonly namespace?: string | undefined;
}
/** A specific pod: a later pod with the same name has another uid. */
interface PodName {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
}
export interface Selection {
  readonly namespace?: string | undefined;
  readonly labelSelectors?: readonly string[];
  readonly fieldSelectors?: readonly string[];
}
export interface ApplyOptions {
  readonly fieldManager: string;
  /** Takes ownership of fields that another field manager has set to other values. */
  readonly force: boolean;
  /** The server answers with the result and stores nothing. */
  readonly dryRun: boolean;
}

export const NODES: Resource = { apiVersion: 'v1', kind: 'Node', plural: 'nodes', namespaced: false };
export const PODS: Resource = { apiVersion: 'v1', kind: 'Pod', plural: 'pods', namespaced: true };
export const DISRUPTION_BUDGETS: Resource = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  plural: 'poddisruptionbudgets',
  namespaced: true,
};

const PAGE = '500';
const FOLLOW_SECONDS = 240;

const resourceList = z.object({
  resources: z.array(
    z.object({
      name: z.string(),
      singularName: z.string().default(''),
      kind: z.string(),
      namespaced: z.boolean(),
      shortNames: z.array(z.string()).default([]),
    }),
  ),
});
const listPage = z.object({
  metadata: z.object({ continue: z.string().default(''), resourceVersion: z.string().default('') }).prefault({}),
  // Go encodes an empty list as null.
  items: z
    .array(z.record(z.string(), z.json()))
    .nullable()
    .transform(items => items ?? []),
});

/**
 * A client of the Kubernetes API, tunneled through a task's host. Fails with ApiError. @kubernetes/client-node is not used: it brings a
 * class for every kind and two HTTP libraries, and kplay needs about ten JSON requests over its own streams.
 */
export class Kubernetes implements Disposable {
  readonly #requests: Requests;
  readonly #resources: Map<string, z.output<typeof resourceList> | undefined>;

  private constructor(requests: Requests, resources: Map<string, z.output<typeof resourceList> | undefined>) {
    this.#requests = requests;
    this.#resources = resources;
  }

  /** Reads the kubeconfig on the task's host, without contacting the server. */
  static async connect(
    tunnel: ApiTunnel,
    { kubeconfig, context }: { kubeconfig: string; context?: string | undefined },
  ): Promise<Kubernetes> {
    return new Kubernetes(Requests.connect(tunnel, await readKubeconfig(tunnel, kubeconfig, context)), new Map());
  }

  get tunnel(): ApiTunnel {
    return this.#requests.tunnel;
  }

  /** The same connections with another deadline or signal, such as for a cleanup after an interruption. */
  withLimits(terms: Partial<RequestLimits>): Kubernetes {
    return new Kubernetes(this.#requests.withLimits(terms), this.#resources);
  }

  /** Finds a resource by kind, plural, singular or short name; undefined if the API does not serve it. */
  async resource(apiVersion: string, kind: string): Promise<Resource | undefined> {
    // A resource that was missing may exist by now (a CustomResourceDefinition).
    if (this.#resources.get(apiVersion) === undefined) {
      const found = await this.#findOptional({ path: apiPath(apiVersion), what: `discover ${apiVersion}` });
      this.#resources.set(apiVersion, found === undefined ? undefined : resourceList.parse(found));
    }
    const wanted = kind.toLowerCase();
    const found = this.#resources
      .get(apiVersion)
      ?.resources.filter(({ name }) => !name.includes('/'))
      .find(each => each.kind === kind || [each.name, each.singularName, ...each.shortNames].includes(wanted));
    if (found === undefined) this.#resources.delete(apiVersion);
    return found && { apiVersion, kind: found.kind, plural: found.name, namespaced: found.namespaced };
  }

  get(ref: ObjectRef): Promise<Manifest | undefined> {
    return this.#findOptional({ path: objectPath(ref), what: `get ${describeObject(ref)}` });
  }

  /** All objects that match; without a namespace those of all namespaces. */
  async list(resource: Resource, selection: Selection = {}): Promise<readonly Manifest[]> {
    return (await this.snapshot(resource, selection)).items;
  }

  /** Lists objects, with the resourceVersion from which `changes` can watch. */
  async snapshot(
    resource: Resource,
    { namespace, labelSelectors = [], fieldSelectors = [] }: Selection = {},
  ): Promise<{ readonly items: readonly Manifest[]; readonly version: string }> {
    const { apiVersion, kind } = resource;
    const ask = async (more: Readonly<Record<string, string>>): Promise<z.output<typeof listPage>> => {
      const query = { ...more, labelSelector: labelSelectors.join(','), fieldSelector: fieldSelectors.join(',') };
      const what = `list ${resource.plural}`;
      const { data } = listPage.safeParse(await this.#requests.ask({ path: collectionPath(resource, namespace), query, what }));
      // An invalid response must not be mistaken for an empty list.
      if (data === undefined) throw new KplayError('E_PROBE', `${what}: the response is not a list`);
      return data;
    };
    const items: Manifest[] = [];
    let [next, version] = ['', ''];
    do {
      const { metadata, items: some } = await ask({ limit: PAGE, continue: next }).catch((error: unknown) => {
        if (next === '' || !(error instanceof ApiError) || error.status !== 410) throw error;
        // The continue token has expired. List everything in one request, so that all items are from the same resourceVersion.
        items.length = 0;
        return ask({});
      });
      // Items of a list have no apiVersion and kind.
      for (const item of some) items.push({ apiVersion, kind, ...(item as Manifest) });
      next = metadata.continue;
      version = metadata.resourceVersion;
    } while (next !== '');
    return { items, version };
  }

  /**
   * Watches the changes after a resourceVersion, until the server ends the watch after some minutes.
   * https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes
   */
  changes(
    resource: Resource,
    { namespace, fieldSelectors = [] }: Omit<Selection, 'labelSelectors'>,
    resourceVersion: string,
  ): AsyncGenerator<Manifest> {
    const fieldSelector = fieldSelectors.join(',');
    return this.#requests.follow(
      {
        path: collectionPath(resource, namespace),
        query: { watch: '1', allowWatchBookmarks: 'true', timeoutSeconds: String(FOLLOW_SECONDS), resourceVersion, fieldSelector },
        what: `watch ${resource.plural}`,
      },
      // A connection that broke silently never ends by itself.
      (FOLLOW_SECONDS + 30) * 1000,
    );
  }

  /** Server-side apply: https://kubernetes.io/docs/reference/using-api/server-side-apply/ */
  apply(ref: ObjectRef, manifest: Manifest, { fieldManager, force, dryRun }: ApplyOptions): Promise<Manifest> {
    return this.#requests.ask({
      path: objectPath(ref),
      query: { fieldManager, ...(force && { force: 'true' }), ...(dryRun && { dryRun: 'All' }) },
      method: 'PATCH',
      // JSON is YAML.
      type: 'application/apply-patch+yaml',
      body: manifest,
      what: `apply ${describeObject(ref)}`,
    });
  }

  /** JSON merge patch (RFC 7386). If it includes a resourceVersion, fails with 409 when the object has changed since. */
  patch(ref: ObjectRef, body: Manifest, fieldManager: string, part: '' | '/status' = ''): Promise<Manifest> {
    const type = 'application/merge-patch+json';
    return this.#requests.ask({
      path: `${objectPath(ref)}${part}`,
      query: { fieldManager },
      method: 'PATCH',
      type,
      body,
      what: `change ${describeObject(ref)}`,
    });
  }

  /** Returns the API's answer, the object that is being deleted or a Status; undefined if there was no such object. */
  remove(ref: ObjectRef, options: Manifest = {}): Promise<Manifest | undefined> {
    const body = { apiVersion: 'v1', kind: 'DeleteOptions', ...options };
    return this.#findOptional({ path: objectPath(ref), method: 'DELETE', body, what: `delete ${describeObject(ref)}` });
  }

  /** Requests an eviction once. Returns whether the pod existed. Fails with 429 if a budget forbids it, 409 if the pod was replaced. */
  async evict({ namespace, name, uid }: PodName, gracePeriodSeconds: number | undefined): Promise<boolean> {
    const ref = { resource: PODS, name, namespace };
    const body = {
      apiVersion: 'policy/v1',
      kind: 'Eviction',
      metadata: { name, namespace },
      deleteOptions: { preconditions: { uid }, ...(gracePeriodSeconds !== undefined && { gracePeriodSeconds }) },
    };
    const request = { path: `${objectPath(ref)}/eviction`, method: 'POST', body, what: `evict ${describeObject(ref)}`, noRetry: true };
    return (await this.#findOptional(request)) !== undefined;
  }

  /** Creates a subresource, such as a ServiceAccount's `token`. */
  post(ref: ObjectRef, subresource: string, body: Manifest): Promise<Manifest> {
    const what = `create a ${subresource} of ${describeObject(ref)}`;
    return this.#requests.ask({ path: `${objectPath(ref)}/${subresource}`, method: 'POST', body, what });
  }

  /** A stream to a port on a pod's loopback interface, as with `kubectl port-forward`. */
  forward(pod: ObjectRef, port: number): Promise<Duplex> {
    const what = `forward a port of ${describeObject(pod)}`;
    return this.#requests.forward({ path: `${objectPath(pod)}/portforward`, query: { ports: String(port) }, what });
  }

  [Symbol.dispose](): void {
    this.#requests[Symbol.dispose]();
  }

  /** Undefined if there is no such object. */
  async #findOptional(request: ApiRequest): Promise<Manifest | undefined> {
    try {
      return await this.#requests.ask(request);
    } catch (error) {
      if (error instanceof ApiError && error.isMissing) return undefined;
      throw error;
    }
  }
}

/** `Kind namespace/name`, for messages. */
export const objectTitle = (kind: string, name: string, namespace: string | undefined): string =>
  `${kind} ${namespace === undefined ? '' : `${namespace}/`}${name}`;
export const describeObject = ({ resource, name, namespace }: ObjectRef): string => objectTitle(resource.kind, name, namespace);

const apiPath = (apiVersion: string): string => (apiVersion.includes('/') ? `/apis/${apiVersion}` : `/api/${apiVersion}`);
const collectionPath = ({ apiVersion, plural, namespaced }: Resource, namespace: string | undefined): string =>
  `${apiPath(apiVersion)}${namespaced && namespace !== undefined ? `/namespaces/${encodeURIComponent(namespace)}` : ''}/${plural}`;
const objectPath = ({ resource, name, namespace }: ObjectRef): string =>
  `${collectionPath(resource, namespace)}/${encodeURIComponent(name)}`;

import * as z from 'zod';
import { KplayError } from '../../model/errors.ts';
import { basicAuthorization, type Downloader, readDocument, type Response, statusError } from './download.ts';
import { digestOf, type ImageReference, isDigest } from './reference.ts';
import { loginFor, registryApi } from './sources.ts';

export interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
  readonly platform?: { readonly os: string; readonly architecture: string } | undefined;
}
/** An index, which has `manifests`, or the manifest of one platform, which has `config` and `layers`. */
export interface Manifest extends Descriptor {
  readonly bytes: Buffer;
  readonly manifests?: readonly Descriptor[] | undefined;
  readonly config?: Descriptor | undefined;
  readonly layers?: readonly Descriptor[] | undefined;
}

const OCI_INDEX = 'application/vnd.oci.image.index.v1+json';
const OCI_MANIFEST = 'application/vnd.oci.image.manifest.v1+json';
const ACCEPT = [
  OCI_INDEX,
  'application/vnd.docker.distribution.manifest.list.v2+json',
  OCI_MANIFEST,
  'application/vnd.docker.distribution.manifest.v2+json',
].join(', ');

/** E_STATE with this message for anything else, such as the login page of a proxy. */
export const parseJson = <T>(bytes: Buffer, schema: z.ZodType<T>, message: string): T => {
  try {
    return schema.parse(JSON.parse(bytes.toString()));
  } catch (cause) {
    throw new KplayError('E_STATE', message, { hint: 'check that the URL of the mirror is that of a container registry', cause });
  }
};

const manifestSchema = () => {
  const platform = z.object({ os: z.string(), architecture: z.string() }).optional();
  const descriptor = z.object({ mediaType: z.string(), digest: z.string().refine(isDigest), size: z.int().min(0), platform });
  const mediaType = z.string().optional();
  return z.union([
    z.object({ mediaType, manifests: z.array(descriptor) }),
    z.object({ mediaType, config: descriptor, layers: z.array(descriptor) }),
  ]);
};

/** One repository, read as the OCI distribution specification describes, with basic or bearer token authentication. */
export class Repository {
  readonly #downloader: Downloader;
  readonly #image: ImageReference;
  readonly #api: URL;
  #authorization: string | undefined;

  constructor(downloader: Downloader, image: ImageReference) {
    this.#downloader = downloader;
    this.#image = image;
    this.#api = new URL(`${registryApi(downloader.sources, image.registry)}/${image.repository}/`);
  }

  /** The digest is computed from the content, not taken from a header. */
  async manifest(version: string): Promise<Manifest> {
    using response = await this.#request('GET', `manifests/${version}`);
    const bytes = await readDocument(response);
    const digest = digestOf(bytes);
    if (isDigest(version) && digest !== version)
      throw new KplayError('E_STATE', `${this.#api.host} returned ${digest} for the manifest ${version} of ${this.#image.name}`, {
        hint: 'copy the image to the mirror again, with its digests preserved',
      });
    const content = parseJson(bytes, manifestSchema(), `${this.#api.host} returned no image manifest for ${this.#image.name}`);
    const mediaType = content.mediaType ?? ('manifests' in content ? OCI_INDEX : OCI_MANIFEST);
    return { ...content, mediaType, digest, size: bytes.length, bytes };
  }

  /** Fails unless the manifest can be pulled. Docker Hub does not count this as a pull. */
  async check(version: string): Promise<void> {
    using response = await this.#request('HEAD', `manifests/${version}`);
    if (response.status !== 200) throw statusError(response);
  }

  /** The caller verifies the content. */
  async *blob(digest: string): AsyncGenerator<Buffer> {
    using response = await this.#request('GET', `blobs/${digest}`);
    if (response.status !== 200) throw statusError(response);
    yield* response.body;
  }

  /** A blob that fits in memory. The caller verifies the content. */
  async readBlob(digest: string, maxBytes: number): Promise<Buffer> {
    using response = await this.#request('GET', `blobs/${digest}`);
    return await readDocument(response, maxBytes);
  }

  /** Authenticates after each 401, because tokens expire during long downloads. */
  async #request(method: 'GET' | 'HEAD', path: string): Promise<Response> {
    const send = (url: URL, authorization?: string): Promise<Response> =>
      this.#downloader.request(url, { method, accept: ACCEPT, authorization });
    const url = new URL(path, this.#api);
    const first = await send(url, this.#authorization);
    if (first.status !== 401) return first;
    first[Symbol.dispose]();
    const authorization = await this.#authenticate(first);
    if (first.url.origin === url.origin) this.#authorization = authorization;
    return send(first.url, authorization);
  }

  /** Uses the login of the server that sent the challenge, which after a redirect is not the registry. */
  async #authenticate({ url, headers }: Response): Promise<string | undefined> {
    const basic = basicAuthorization(loginFor(this.#downloader.sources, url));
    const challenge = headers['www-authenticate'] ?? '';
    if (!/^bearer\s/i.test(challenge)) return basic;
    const parameters = new Map(
      challenge.matchAll(/(\w+)=(?:"([^"]*)"|([^\s,]*))/g).map(([, name = '', quoted, bare]) => [name.toLowerCase(), quoted ?? bare ?? '']),
    );
    const realm = URL.parse(parameters.get('realm') ?? '');
    if (realm === null || ![url.protocol, 'https:'].includes(realm.protocol))
      throw new KplayError('E_STATE', `${url.host} names no token server with TLS`, { hint: 'correct the external URL of the registry' });
    const service = parameters.get('service');
    if (service !== undefined) realm.searchParams.set('service', service);
    realm.searchParams.set('scope', parameters.get('scope') ?? `repository:${this.#api.pathname.slice('/v2/'.length, -1)}:pull`);
    using response = await this.#downloader.request(realm, { authorization: basic });
    // The login to correct is the registry's, not the token server's.
    if (response.status === 401 || response.status === 403) throw statusError({ ...response, url });
    const token = z.string().regex(/^[!-~]+$/);
    const schema = z.union([
      z.object({ token }).transform(body => body.token),
      z.object({ access_token: token }).transform(body => body.access_token),
    ]);
    return `Bearer ${parseJson(await readDocument(response), schema, `${realm.host} returned no token for ${this.#image.name}`)}`;
  }
}

import * as z from 'zod';
import { basicAuth } from '../../model/basic-auth.ts';
import { checkLimit } from '../../model/limits/limits.ts';
import { KplayError } from '../../model/errors.ts';
import { parseJson } from '../../model/json.ts';
import { urlCredentials, withoutUrlCredentials } from './url-credentials.ts';
import { type FetchContext, ask, download } from './download.ts';

/** A Galaxy server, and how to log in there. */
export interface ServerSettings {
  /** By which requirements may call it. */
  readonly name?: string;
  readonly url: string;
  readonly token?: string | undefined;
  readonly username?: string | undefined;
  readonly password?: string | undefined;
  /** A Keycloak server that gives a token for requests in exchange for this one. */
  readonly authUrl?: string | undefined;
  readonly clientId?: string | undefined;
}

/** A version of a collection, as a server has it. */
export interface PublishedCollection {
  readonly url: string;
  readonly sha256: string;
  readonly dependencies: Readonly<Record<string, string>>;
  /** The address of what the server says of it. */
  readonly href: string;
}
/** A role, as a server knows it: all of them lie on GitHub. */
export interface PublishedRole {
  readonly versions: readonly { readonly name: string; readonly url?: string }[];
  readonly branch?: string;
  archiveOf(version: string): string;
}

const ROOT = z.object({ available_versions: z.record(z.string(), z.string()) });
const VERSION = z.object({ version: z.string() });
const VERSIONS = z.object({
  data: z.array(VERSION).optional(),
  results: z.array(VERSION).optional(),
  links: z.object({ next: z.string().nullish() }).optional(),
});
const COLLECTION = z.object({
  download_url: z.string(),
  href: z.string().optional(),
  artifact: z.object({ sha256: z.string() }),
  metadata: z.object({ dependencies: z.record(z.string(), z.string()).nullish() }),
});
const ROLES = z.object({
  results: z.array(
    z.object({
      id: z.union([z.number(), z.string()]),
      github_user: z.string(),
      github_repo: z.string(),
      github_branch: z.string().nullish(),
    }),
  ),
});
const ROLE_VERSIONS = z.object({
  results: z.array(z.object({ name: z.string(), download_url: z.string().nullish() })),
  next_link: z.string().nullish(),
});

/** Where a server's APIs begin, and the path of each version. */
interface Root {
  readonly url: string;
  readonly versions: Readonly<Record<string, string>>;
}

/** A client of a Galaxy server: its API v3 for collections, v1 for roles (galaxy_ng). Each answer is asked for once. */
export class GalaxyServer {
  readonly settings: ServerSettings;
  readonly #around: FetchContext;
  readonly #answers = new Map<string, Promise<unknown>>();
  #root: Promise<Root> | undefined;
  #authorization: Promise<string | undefined> | undefined;

  constructor(settings: ServerSettings, around: FetchContext) {
    // A login in the address would get into messages, the lock file and what is noted beside collections.
    const login = urlCredentials(settings.url);
    this.settings = {
      ...settings,
      url: withoutUrlCredentials(settings.url),
      ...(login && { username: login.name, password: login.password }),
    };
    this.#around = around;
  }

  /** The address that its paths begin with. */
  async root(): Promise<string> {
    return (await this.#findRoot()).url;
  }

  /** All versions of a collection; none where the server has not got it. */
  async versions(name: string): Promise<readonly string[]> {
    const versions: string[] = [];
    let next: string | null | undefined = `${await this.#collection(name)}versions/?limit=100`;
    for (let pages = 1; next; pages++) {
      checkLimit('E_GALAXY', 'galaxyPages', `the list of versions of ${name}`, pages);
      const page: z.infer<typeof VERSIONS> | undefined = await this.#get(next, VERSIONS);
      versions.push(...(page?.data ?? page?.results ?? []).map(({ version }) => version));
      const link: string | null | undefined = page?.links?.next;
      next = link && new URL(link, next).href;
    }
    return versions;
  }

  async collection(name: string, version: string): Promise<PublishedCollection> {
    const address = `${await this.#collection(name)}versions/${version}/`;
    const found = await this.#get(address, COLLECTION);
    if (!found) throw new KplayError('E_GALAXY', `${this.settings.url} lists ${name} ${version}, but does not serve it`);
    const { download_url: url, artifact, metadata, href } = found;
    return { url: new URL(url, address).href, sha256: artifact.sha256, dependencies: metadata.dependencies ?? {}, href: href ?? address };
  }

  /** Servers of one's own often have no roles at all. */
  async hasRole(name: string): Promise<boolean> {
    const { versions } = await this.#findRoot();
    return versions['v1'] !== undefined && (await this.role(name)) !== undefined;
  }

  /** Undefined where the server does not know the role. */
  async role(name: string): Promise<PublishedRole | undefined> {
    const api = await this.#api('v1');
    const [, owner = '', short = ''] = /^(.*)\.([^.]*)$/s.exec(name) ?? [];
    const found = await this.#get(`${api}roles/?${new URLSearchParams({ owner__username: owner, name: short })}`, ROLES);
    const role = found?.results[0];
    if (!role) return undefined;
    const versions: { name: string; url?: string }[] = [];
    let next: string | null | undefined = `${api}roles/${role.id}/versions/?page_size=50`;
    for (let pages = 1; next; pages++) {
      checkLimit('E_GALAXY', 'galaxyPages', `the list of versions of ${name}`, pages);
      const page: z.infer<typeof ROLE_VERSIONS> | undefined = await this.#get(next, ROLE_VERSIONS);
      versions.push(...(page?.results ?? []).map(({ name: version, download_url: url }) => ({ name: version, ...(url && { url }) })));
      next = page?.next_link && new URL(page.next_link, next).href;
    }
    const archiveOf = (version: string): string =>
      versions.find(one => one.name === version)?.url ??
      `https://github.com/${role.github_user}/${role.github_repo}/archive/${version}.tar.gz`;
    return { versions, archiveOf, ...(role.github_branch && { branch: role.github_branch }) };
  }

  /** What one of its addresses holds, or one that it names. */
  async download(url: string): Promise<Buffer | undefined> {
    const isOwn = new URL(url).origin === new URL(this.settings.url).origin;
    const authorization = isOwn ? await (this.#authorization ??= this.#logIn()) : undefined;
    return await download(url, this.#around, authorization === undefined ? {} : { authorization });
  }

  async #collection(name: string): Promise<string> {
    return `${await this.#api('v3')}collections/${name.replace('.', '/')}/`;
  }
  async #api(version: string): Promise<string> {
    const { url, versions } = await this.#findRoot();
    const path = versions[version];
    if (path === undefined)
      throw new KplayError('E_GALAXY', `${this.settings.url} does not support API ${version}, only ${Object.keys(versions).join(', ')}`);
    return `${url}${path.replace(/^\/|\/$/g, '')}/`;
  }

  /** The address that was given, or /api/ below it. */
  #findRoot(): Promise<Root> {
    return (this.#root ??= (async () => {
      const given = `${this.settings.url.replace(/\/+$/, '')}/`;
      let refusal: unknown;
      for (const url of [given, `${given}api/`]) {
        const answer = ROOT.safeParse(await this.#json(url).catch((error: unknown) => void (refusal ??= error)));
        if (answer.success) return { url, versions: answer.data.available_versions };
        if (refusal instanceof KplayError && refusal.code === 'E_TIMEOUT') break;
      }
      throw (
        refusal ??
        new KplayError('E_GALAXY', `${this.settings.url} is not a Galaxy server`, { hint: 'specify a Galaxy server with --server' })
      );
    })());
  }

  async #get<T>(url: string, schema: z.ZodType<T>): Promise<T | undefined> {
    let answer = this.#answers.get(url);
    if (!answer) this.#answers.set(url, (answer = this.#json(url)));
    const given = await answer;
    if (given === undefined) return undefined;
    const read = schema.safeParse(given);
    if (read.success) return read.data;
    throw new KplayError('E_GALAXY', `${url} did not return a valid Galaxy API response`, { detail: z.prettifyError(read.error) });
  }

  /** Undefined where there is nothing, null where it is no JSON. */
  async #json(url: string): Promise<unknown> {
    const bytes = await this.download(url);
    return bytes && (parseJson(bytes.toString()) ?? null);
  }

  async #logIn(): Promise<string | undefined> {
    const { token, username, password = '', authUrl, clientId = 'cloud-services' } = this.settings;
    if (username !== undefined) return basicAuth(username, password);
    if (token === undefined) return undefined;
    if (authUrl === undefined) return `Token ${token}`;
    const form = new URLSearchParams({ grant_type: 'refresh_token', client_id: clientId, refresh_token: token });
    const { status, body } = await ask(authUrl, {}, this.#around, form);
    const answer = z.object({ access_token: z.string() }).safeParse(parseJson(body.toString()));
    if (answer.success) return `Bearer ${answer.data.access_token}`;
    throw new KplayError('E_GALAXY', `${authUrl} did not return a token for ${this.settings.url} (${status})`, {
      hint: 'check that the token is still valid',
    });
  }
}

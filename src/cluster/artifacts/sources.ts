import { KplayError } from '../../model/errors.ts';
import { DOCKER_HUB, isRegistry, parseReference } from './reference.ts';
import { DEFAULT_VERSIONS, FILE_NAMES, fileVersionOf, IMAGE_NAMES, type ImageName, imageOf, isOptional, releaseFileOf } from './table.ts';

export interface Login {
  readonly username: string;
  readonly password: string;
}

/** Where artifacts come from: the inventory's `artifact_*` variables. An empty string means unset. */
export interface Sources {
  /** URL prefix for all of upstream's hosts. */
  readonly mirror: string;
  /** URL prefix by source host. An empty one exempts that host from `mirror`. */
  readonly mirrors: Readonly<Record<string, string>>;
  /** The registries of the cluster's images. */
  readonly registriesInUse: readonly string[];
  /** PEM certificates that are trusted beside the system's. */
  readonly ca: string;
  /** By `host[:port]` of the server that asks for it. */
  readonly logins: Readonly<Record<string, Login>>;
  readonly proxy: string;
  readonly noProxy: readonly string[];
}

const DOCKER_HUB_API = 'registry-1.docker.io';

const registryOf = (name: ImageName): string => parseReference(imageOf(name, DEFAULT_VERSIONS)).registry;

/** The registry of an optional project counts only while it is in use: workloads pull from it too, and a mirror may not serve it. */
export const upstreamRegistries = ({ registriesInUse }: Sources): readonly string[] => [
  ...new Set(IMAGE_NAMES.filter(name => !isOptional(name) || registriesInUse.includes(registryOf(name))).map(registryOf)),
];
export const upstreamFileHosts = (): readonly string[] => [
  ...new Set(FILE_NAMES.map(name => new URL(releaseFileOf(name, fileVersionOf(name, DEFAULT_VERSIONS), 'amd64').url).host)),
];

const checkUrl = (variable: string, text: string, allowsLogin: boolean): void => {
  if (text === '') return;
  const url = URL.parse(text);
  // The value is not quoted: it may hold a password.
  if (url === null || !/^https?:\/\//.test(text) || /[\s?#]/.test(text))
    throw new KplayError('E_ARGS', `${variable} must be an http:// or https:// URL without a query`);
  if (!allowsLogin && url.username + url.password !== '')
    throw new KplayError('E_ARGS', `${variable} must not contain a login`, { hint: `put it in artifact_logins, under ${url.host}` });
  if (/%(?![\da-f]{2})/i.test(text)) throw new KplayError('E_ARGS', `${variable} has a % that must be written as %25`);
};

/** Fails with E_ARGS, naming the variable. */
export const checkSources = ({ mirror, mirrors, logins, proxy }: Sources): void => {
  checkUrl('artifact_mirror', mirror, false);
  checkUrl('artifact_proxy', proxy, true);
  for (const [variable, byHost] of Object.entries({ artifact_mirrors: mirrors, artifact_logins: logins }))
    for (const host of Object.keys(byHost))
      if (!isRegistry(host))
        throw new KplayError('E_ARGS', `${variable}: the key '${host}' must be HOST or HOST:PORT, without a scheme or path`);
  for (const [host, prefix] of Object.entries(mirrors)) checkUrl(`artifact_mirrors['${host}']`, prefix, false);
};

const withoutSlash = (prefix: string): string => prefix.replace(/\/+$/, '');

/** The URL prefix that replaces a source host. `mirror` covers only upstream's hosts: a registry of the user's own is not behind it. */
export const mirrorOf = (sources: Sources, host: string): string | undefined => {
  const { mirror, mirrors } = sources;
  if (Object.hasOwn(mirrors, host)) return withoutSlash(mirrors[host] ?? '') || undefined;
  const isCovered = mirror !== '' && [...upstreamRegistries(sources), ...upstreamFileHosts()].includes(host);
  return isCovered ? `${withoutSlash(mirror)}/${host}` : undefined;
};

export const fileUrl = (sources: Sources, upstreamUrl: string): URL => {
  const url = new URL(upstreamUrl);
  const prefix = mirrorOf(sources, url.host);
  return prefix === undefined ? url : new URL(prefix + url.pathname);
};

/** What precedes `/REPOSITORY/manifests/…` in the URLs of a registry's API. */
export const registryApi = (sources: Sources, registry: string): string => {
  const { origin, pathname } = new URL(mirrorOf(sources, registry) ?? `https://${registry === DOCKER_HUB ? DOCKER_HUB_API : registry}`);
  return `${origin}/v2${withoutSlash(pathname)}`;
};

/** Logins by the host that requests go to: Docker Hub's is not its name, and URLs omit the default port. */
export const loginsByHost = ({ logins }: Sources): ReadonlyMap<string, Login> =>
  new Map(
    Object.entries(logins).map(([host, login]) => [host === DOCKER_HUB ? DOCKER_HUB_API : host.toLowerCase().replace(/:443$/, ''), login]),
  );

export const loginFor = (sources: Sources, url: URL): Login | undefined => loginsByHost(sources).get(url.host);

export const hostnameOf = (url: URL): string => url.hostname.replace(/^\[|\]$/g, '');
export const portOf = (url: URL): number => Number(url.port || (url.protocol === 'https:' ? 443 : 80));

const isInCidr = (address: string, cidr: string): boolean => {
  const { BlockList, isIP } = process.getBuiltinModule('node:net');
  const [network = '', bits = ''] = cidr.split('/');
  const version = isIP(network);
  if (version === 0 || version !== isIP(address) || !/^\d+$/.test(bits) || Number(bits) > (version === 4 ? 32 : 128)) return false;
  const [list, family] = [new BlockList(), version === 4 ? 'ipv4' : 'ipv6'] as const;
  list.addSubnet(network, Number(bits), family);
  return list.check(address, family);
};

/** An entry of NO_PROXY is `*`, an address, a CIDR, or a domain with its subdomains, optionally with a port. */
const isExempt = (url: URL, entry: string): boolean => {
  const hostname = hostnameOf(url);
  if (entry === '*' || entry === hostname) return true;
  if (entry.includes('/')) return isInCidr(hostname, entry);
  const [, domain = '', port] = /^(?:\*?\.)?(.*?)(?::(\d+))?$/s.exec(entry.toLowerCase()) ?? [];
  return (port === undefined || Number(port) === portOf(url)) && (url.hostname === domain || url.hostname.endsWith(`.${domain}`));
};

export const proxyFor = ({ proxy, noProxy }: Sources, url: URL): URL | undefined =>
  proxy === '' || noProxy.some(entry => isExempt(url, entry)) ? undefined : new URL(proxy);

import { stringify } from 'smol-toml';
import { WRITTEN_BY_KPLAY } from './containerd-config.ts';
import { mirrorOf, registryApi, type Sources, upstreamFileHosts, upstreamRegistries } from './sources.ts';

export interface HostsFile {
  readonly registry: string;
  readonly text: string;
  /** Otherwise it only adds the CA, and a file of the user's is kept. */
  readonly isMirrored: boolean;
}

/** The hosts.toml of each registry that has a mirror or may need the CA. `registries` are those in use beside upstream's. */
export const hostsFiles = (sources: Sources, registries: readonly string[], caPath: string): readonly HostsFile[] => {
  const named = [...upstreamRegistries(sources), ...registries, ...Object.keys(sources.mirrors), ...Object.keys(sources.logins)];
  return [...new Set(named).difference(new Set(upstreamFileHosts()))].flatMap(registry => {
    const isMirrored = mirrorOf(sources, registry) !== undefined;
    if (!isMirrored && sources.ca === '') return [];
    const server = registryApi(sources, registry);
    const settings = {
      // As `server` and not as a `host`, after which containerd would fall back to the origin.
      ...(isMirrored && { server, override_path: true, capabilities: ['pull', 'resolve'] }),
      ...(sources.ca !== '' && server.startsWith('https:') && { ca: caPath }),
    };
    // containerd 1 refuses a file without this table.
    return [{ registry, isMirrored, text: `${WRITTEN_BY_KPLAY}\n${stringify({ ...settings, host: {} })}` }];
  });
};

/** systemd.exec(5): quotes and backslashes are escaped, and `%` begins a specifier. */
const environment = (name: string, value: string): string =>
  `Environment="${name}=${value.replace(/["\\]/g, '\\$&').replaceAll('%', '%%')}"`;

/** A drop-in for containerd.service; undefined without a proxy. */
export const proxyDropIn = ({ proxy, noProxy }: Sources): string | undefined => {
  if (proxy === '') return undefined;
  const variables = { HTTP_PROXY: proxy, HTTPS_PROXY: proxy, NO_PROXY: noProxy.join(',') };
  return [WRITTEN_BY_KPLAY, '[Service]', ...Object.entries(variables).map(([name, value]) => environment(name, value)), ''].join('\n');
};

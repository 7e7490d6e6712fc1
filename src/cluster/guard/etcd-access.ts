import { parse } from 'yaml';
import type { GuardClient, Login, Process, HostView } from './guard.ts';

/** How to reach a host's etcd member from that host. */
export interface Access {
  /** Its client URLs and its peer URLs. */
  readonly client: readonly string[];
  readonly peer: readonly string[];
  /** The credentials to try, least privileged first. */
  readonly logins: readonly (Login | undefined)[];
  readonly peerLogins: readonly (Login | undefined)[];
  /** Its member name. */
  readonly name: string | undefined;
}

/** Derived from the flags of the running member or, without one, from `etcd_client_port`, `etcd_tls` and `etcd_pki`. */
export const accessOf = (host: string, view: HostView | undefined, ask: GuardClient): Access => {
  const said = (name: string): string | undefined => ask.variable(host, name);
  const speaksTls = /^(true|yes|on|1)$/i.test(said('etcd_tls') ?? '');
  const folder = said('etcd_pki') ?? '/etc/kubernetes/pki/etcd';
  const check = { ca: `${folder}/ca.crt`, cert: `${folder}/healthcheck-client.crt`, key: `${folder}/healthcheck-client.key` };
  const port = said('etcd_client_port') ?? '2379';
  const scheme = speaksTls ? 'https' : 'http';
  const own = (view?.processes ?? []).map(process => ({ process, flag: flagsOf(process) }));
  // A third-party etcd may run on the host too. The member is whatever listens on the configured port, even if its process is hidden.
  const expected = own.find(({ flag }) => urlsOf(flag('listen-client-urls')).some(url => new URL(url).port === port));
  const member = expected ?? (view?.ports.has(Number(port)) ? undefined : own[0]);
  if (member === undefined) {
    const logins = speaksTls ? [check] : [undefined];
    return {
      client: [`${scheme}://127.0.0.1:${port}`],
      peer: [`${scheme}://127.0.0.1:2380`],
      logins,
      peerLogins: logins,
      name: undefined,
    };
  }
  const { process, flag } = member;
  const within = (path: string): string => `/proc/${process.pid}/root${path}`;
  const login = (...[ca, cert, key]: readonly (string | undefined)[]): Login[] =>
    ca && cert && key ? [{ ca: within(ca), cert: within(cert), key: within(key) }] : [];
  const peerLogins = login(flag('peer-trusted-ca-file'), flag('peer-cert-file'), flag('peer-key-file'));
  const client = urlsOf(flag('listen-client-http-urls') ?? flag('listen-client-urls') ?? 'http://localhost:2379');
  const needsLogin = client.some(url => url.startsWith('https:'));
  const logins = [...(speaksTls ? [check] : []), ...login(flag('trusted-ca-file'), flag('cert-file'), flag('key-file'))];
  return {
    client,
    peer: urlsOf(flag('listen-peer-urls') ?? 'http://localhost:2380'),
    logins: needsLogin && logins.length > 0 ? logins : [undefined],
    peerLogins: peerLogins.length > 0 ? peerLogins : [undefined],
    name: flag('name'),
  };
};

/** URLs that work on the host itself: a member that listens on all addresses also listens on loopback. */
const urlsOf = (text: string | undefined): readonly string[] =>
  (text ?? '')
    .split(',')
    .map(url => url.trim())
    .filter(url => /^https?:/.test(url))
    .map(url =>
      url
        .replace(/\/\/(0\.0\.0\.0|localhost)(?=[:/]|$)/, '//127.0.0.1')
        .replace('//[::]', '//[::1]')
        .replace(/\/$/, ''),
    );

/** etcd's flags, from its command line or environment. A config file replaces both: https://etcd.io/docs/v3.5/op-guide/configuration/ */
const flagsOf = ({ words, environment, config }: Process): ((name: string) => string | undefined) => {
  if (config !== '') {
    const file: unknown = parse(config);
    return name => textAt(file, CONFIG_KEYS[name] ?? [name]);
  }
  const flags = new Map<string, string>();
  for (const [index, word] of words.entries()) {
    const [, name, , value] = /^--?([a-z0-9-]+)(=([^]*))?$/.exec(word) ?? [];
    if (name !== undefined) flags.set(name, value ?? words[index + 1] ?? '');
  }
  return name => flags.get(name) ?? environment.get(`ETCD_${name.toUpperCase().replaceAll('-', '_')}`);
};
const CONFIG_KEYS: Readonly<Record<string, readonly string[]>> = {
  'trusted-ca-file': ['client-transport-security', 'trusted-ca-file'],
  'cert-file': ['client-transport-security', 'cert-file'],
  'key-file': ['client-transport-security', 'key-file'],
  'peer-trusted-ca-file': ['peer-transport-security', 'trusted-ca-file'],
  'peer-cert-file': ['peer-transport-security', 'cert-file'],
  'peer-key-file': ['peer-transport-security', 'key-file'],
};
const textAt = (value: unknown, [key, ...rest]: readonly string[]): string | undefined => {
  if (key === undefined) return typeof value === 'string' ? value : undefined;
  return typeof value === 'object' && value !== null ? textAt((value as Record<string, unknown>)[key], rest) : undefined;
};

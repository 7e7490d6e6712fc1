export type Header = readonly [name: string, value: string];

/** An HTTP request that a host sends. Paths are expanded on the host. */
export interface HttpRequest {
  readonly url: string;
  readonly method: string;
  /** Of several with the same name, the last one counts. */
  readonly headers: readonly Header[];
  /** Headers that are not sent after a redirect. */
  readonly unredirected?: readonly string[] | undefined;
  /** The script's stdin, or a file on the host. */
  readonly body?: { readonly stdinBytes: number } | { readonly file: string } | undefined;
  /** Unset: the credentials in the URL, if any. */
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  /** Send the credentials with the first request instead of waiting for a challenge. */
  readonly forceBasicAuth?: boolean;
  /** Ansible's `follow_redirects`. */
  readonly follow: 'all' | 'safe' | 'urllib2' | 'none';
  readonly decompress: boolean;
  readonly validateCerts: boolean;
  readonly timeoutSeconds: number;
  readonly caPath?: string | undefined;
  readonly clientCert?: string | undefined;
  readonly clientKey?: string | undefined;
  /** An OpenSSL cipher list. */
  readonly ciphers?: string | undefined;
  readonly unixSocket?: string | undefined;
  readonly useProxy: boolean;
  readonly useNetrc: boolean;
  /** Ask only for a version that is newer than this file on the host. */
  readonly newerThan?: string | undefined;
  /** Directory for a large response body. */
  readonly tempDirectory?: string | undefined;
}

const USER_INFO = /^(\w+:\/\/)([^/?#]*)@/;
export const withoutUrlCredentials = (url: string): string => url.replace(USER_INFO, '$1');

/** Decodes percent escapes, and leaves invalid ones as they are. */
export const percentDecode = (text: string): string =>
  text.replaceAll(/(?:%[\da-f]{2})+/gi, escapes => Buffer.from(escapes.replaceAll('%', ''), 'hex').toString());

export interface Login {
  readonly user: string;
  readonly password: string;
}
export const loginOf = ({ url, user = '', password = '' }: HttpRequest): Login | undefined => {
  if (user !== '') return { user, password };
  const [name = '', ...rest] = (USER_INFO.exec(url)?.[2] ?? '').split(':');
  return name === '' ? undefined : { user: percentDecode(name), password: percentDecode(rest.join(':')) };
};
